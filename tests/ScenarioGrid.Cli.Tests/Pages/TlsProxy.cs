using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>A proxy on loopback that ends TLS with a self-signed certificate, and adds no headers.</summary>
internal sealed class TlsProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly X509Certificate2 _certificate;
    private readonly int _serverPort;

    public TlsProxy(Uri server)
    {
        using var key = RSA.Create();
        var request = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        _certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        _serverPort = server.Port;
        _listener.Start();
        _ = AcceptAsync();
    }

    public Uri Address => new($"https://{_listener.LocalEndpoint}/");

    public void Dispose()
    {
        _listener.Dispose();
        _certificate.Dispose();
    }

    /// <summary>Accepts connections until the listener is disposed, which ends the task with an exception.</summary>
    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = ForwardAsync(await _listener.AcceptSocketAsync());
        }
    }

    private async Task ForwardAsync(Socket browser)
    {
        await using var outer = new SslStream(new NetworkStream(browser, ownsSocket: true));
        using var server = new TcpClient();
        try
        {
            await outer.AuthenticateAsServerAsync(_certificate);
            await server.ConnectAsync(IPAddress.Loopback, _serverPort);
            await Task.WhenAny(outer.CopyToAsync(server.GetStream()), server.GetStream().CopyToAsync(outer));
        }
        catch (Exception e) when (e is IOException or AuthenticationException)
        {
            // A browser drops the connections that it has opened in advance.
        }
    }
}
