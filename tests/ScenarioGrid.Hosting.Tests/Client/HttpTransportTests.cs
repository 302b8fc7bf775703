using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Hosting.Tests.Client;

public sealed class HttpTransportTests
{
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, typeof(ClusterConnectionException))]
    [InlineData(2, typeof(LostConnectionException))]
    public async Task A_rejected_certificate_is_named_and_retried_only_if_there_is_another_silo(int urls, Type expected)
    {
        using var certificate = X509CertificateLoader.LoadPkcs12(
            ClusterCertificate.Create(DateTimeOffset.UtcNow), password: null);
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var url = new Uri($"https://{listener.LocalEndpoint}");
        using var transport = new HttpTransport([.. Enumerable.Repeat(url, urls)], token: null);

        var call = transport.SendAsync(HttpMethod.Get, "health/live");
        using var peer = await listener.AcceptTcpClientAsync();
        await using var tls = new SslStream(peer.GetStream());
        await tls.AuthenticateAsServerAsync(certificate).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        var error = await Assert.ThrowsAsync(expected, () => call);
        Assert.StartsWith($"{url.Authority} has no certificate", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(SocketError.HostNotFound, true)]
    [InlineData(SocketError.TryAgain, false)]
    [InlineData(SocketError.ConnectionRefused, false)]
    public void Only_a_definite_answer_makes_a_host_unknown(SocketError code, bool isUnknown)
    {
        var error = new HttpRequestException("", new SocketException((int)code));

        Assert.Equal(isUnknown, HttpTransport.Explain(error, new Uri("http://localhost")) is not null);
    }
}
