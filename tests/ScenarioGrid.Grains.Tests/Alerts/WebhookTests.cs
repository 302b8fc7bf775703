using System.Net;
using System.Net.Sockets;
using System.Text;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Alerts;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Tests.Alerts;

public class WebhookTests
{
    private static readonly byte[] Key = Convert.FromBase64String("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");

    [Fact]
    public void The_signature_equals_the_test_vector_of_the_Standard_Webhooks_libraries() => Assert.Equal(
        "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
        WebhookSender.Sign(Key, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", """{"test": 2432232314}"""u8.ToArray()));

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(204, null)]
    [InlineData(307, "the webhook responded with HTTP 307")]
    [InlineData(500, "the webhook responded with HTTP 500")]
    public async Task A_request_is_signed_and_only_a_success_without_a_redirect_counts(int status, string? expected)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var sender = CreateSender(listener.LocalEndpoint);
        var body = "{}\n"u8.ToArray();
        var sending = sender.SendAsync("team", "msg_1", body);
        using var connection = await listener.AcceptTcpClientAsync();
        using var reader = new StreamReader(connection.GetStream());
        var headers = new Dictionary<string, string>();
        while (await reader.ReadLineAsync() is { } line and not "{}")
        {
            headers[line.Split(": ")[0]] = line.Split(": ")[^1];
        }

        await connection.GetStream().WriteAsync(Encoding.ASCII.GetBytes(
            $"HTTP/1.1 {status} Status\r\nLocation: /elsewhere\r\nRetry-After: 30\r\nContent-Length: 0\r\n\r\n"));
        Assert.Equal(expected is null ? null : new AlertFailure(expected, TimeSpan.FromSeconds(30)), await sending);
        Assert.Equal("msg_1", headers["webhook-id"]);
        var signature = WebhookSender.Sign(Key, "msg_1", headers["webhook-timestamp"], body);
        Assert.Equal(signature, headers["webhook-signature"]);
    }

    [Fact]
    public async Task An_error_does_not_reveal_the_address()
    {
        using var closed = new Socket(SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        using var sender = CreateSender(new IPEndPoint(IPAddress.Loopback, ((IPEndPoint)closed.LocalEndPoint!).Port));
        Assert.Equal(new("the request failed (ConnectionError)"), await sender.SendAsync("team", "msg_1", []));
    }

    [Fact]
    public void The_text_cannot_mention_a_Slack_channel_and_links_to_the_run()
    {
        var entry = new MonitorEntry(
            2, DateTimeOffset.UnixEpoch, MonitorEntryKind.Evaluation, MonitorState.Fail, MonitorState.Pass, "a & b")
        {
            Run = "risk-02",
            Changes = ["<!channel>"],
        };
        Assert.Equal("""
            Monitor risk of ann: FAIL (was pass)
            Reason: a &amp; b
            Changes in the inputs:
            • &lt;!channel&gt;
            Run: https://grid.example/runs/risk-02
            """, AlertMessage.Create("ann", "risk", entry, 0, new Uri("https://grid.example/")).Text);
    }

    private static WebhookSender CreateSender(EndPoint address)
    {
        var target = new WebhookTarget(new Uri($"http://{address}/secret"), Key);
        var options = new MonitoringOptions { Webhooks = new Dictionary<string, WebhookTarget> { ["team"] = target } };
        return new WebhookSender(options, TimeProvider.System);
    }
}
