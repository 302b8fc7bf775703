using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Hosting.Tests.Web.Api;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

/// <summary>Tests the rate, size and time limits of the HTTP server.</summary>
public sealed class LimitTests
{
    private const string Campaigns = "/api/v1/campaigns";

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_token_may_send_20_requests_per_second_in_bursts_of_40()
    {
        await using var server = await TestApiServer.StartAsync(new());
        using var client = server.CreateClient(Role.Viewer);
        var clock = Stopwatch.StartNew();
        var responses = await Task.WhenAll(Enumerable.Range(0, 120).Select(_ => client.GetAsync(Campaigns)));
        var maxPassed = 40 + 20 * (1 + (int)clock.Elapsed.TotalSeconds);
        var passed = responses.Count(a => a.StatusCode == HttpStatusCode.OK);
        Assert.InRange(passed, 40, maxPassed);
        var rejected = responses.Where(a => a.StatusCode == HttpStatusCode.TooManyRequests).ToList();
        Assert.Equal(120 - passed, rejected.Count);
        Assert.All(rejected, a => Assert.InRange(a.Headers.RetryAfter!.Delta!.Value.TotalSeconds, 1, 60));
        Assert.Equal("RATE_LIMITED", await TestApiServer.ReadErrorCodeAsync(rejected[0]));

        using var other = server.CreateClient(Role.Operator);
        using var response = await other.GetAsync(Campaigns);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task A_token_may_submit_10_campaigns_per_minute_and_can_still_read_afterwards()
    {
        await using var server = await TestApiServer.StartAsync(new() { RequestsPerSecond = 1000 });
        using var client = server.CreateClient(Role.Submitter);
        for (var i = 0; i < 10; i++)
        {
            using var accepted = await client.PostAsync(Campaigns, new StringContent("x"));
            Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);
        }

        using var rejected = await client.PostAsync(Campaigns, new StringContent("x"));
        Assert.Equal(HttpStatusCode.TooManyRequests, rejected.StatusCode);
        Assert.InRange(rejected.Headers.RetryAfter!.Delta!.Value.TotalSeconds, 1, 60);
        Assert.Equal(10, server.Service.Submissions.Count);
        using var read = await client.GetAsync(Campaigns);
        Assert.Equal(HttpStatusCode.OK, read.StatusCode);
    }

    [Fact]
    public async Task The_eleventh_invalid_token_in_a_minute_gets_status_429()
    {
        var time = new ManualTime();
        await using var server = await TestApiServer.StartAsync(new(), time);
        using var client = server.CreateClient(null);
        using var known = server.CreateClient(Role.Viewer);
        client.DefaultRequestHeaders.Authorization = new("Bearer", "sg_guess");
        for (var i = 0; i < 10; i++)
        {
            using var rejected = await client.GetAsync(Campaigns);
            Assert.Equal(HttpStatusCode.Unauthorized, rejected.StatusCode);
            Assert.Equal("Bearer", rejected.Headers.WwwAuthenticate.Single().Scheme);
        }

        using var limited = await client.GetAsync(Campaigns);
        Assert.Equal(HttpStatusCode.TooManyRequests, limited.StatusCode);
        Assert.Equal(60, limited.Headers.RetryAfter!.Delta!.Value.TotalSeconds);

        time.Advance(TimeSpan.FromMinutes(1));
        using var again = await client.GetAsync(Campaigns);
        Assert.Equal(HttpStatusCode.Unauthorized, again.StatusCode);
    }

    [Fact]
    public void Failures_are_counted_per_IPv4_address_and_per_IPv6_network()
    {
        var limit = new FailureLimit(2, new ManualTime());
        Assert.Null(limit.RecordFailure(IPAddress.Parse("2001:db8::1")));
        Assert.Null(limit.RecordFailure(IPAddress.Parse("2001:db8::ffff:1")));
        Assert.NotNull(limit.RecordFailure(IPAddress.Parse("2001:db8::2")));
        Assert.Null(limit.RecordFailure(IPAddress.Parse("2001:db8:0:1::1")));
        Assert.Null(limit.RecordFailure(IPAddress.Parse("192.0.2.1")));
        Assert.Null(limit.RecordFailure(IPAddress.Parse("::ffff:192.0.2.1")));
        Assert.NotNull(limit.RecordFailure(IPAddress.Parse("192.0.2.1")));
    }

    [Fact]
    public async Task The_size_limit_of_a_body_is_4_MiB()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var atLimit = await client.PostAsync(Campaigns, new ByteArrayContent(CreateBody(4 << 20)));
        Assert.Equal(HttpStatusCode.Accepted, atLimit.StatusCode);

        // The server closes the connection after its answer, so a client that sends at once may fail to write.
        client.DefaultRequestHeaders.ExpectContinue = true;
        using var overLimit = await client.PostAsync(Campaigns, new ByteArrayContent(CreateBody((4 << 20) + 1)));
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, overLimit.StatusCode);
        Assert.Equal("TOO_LARGE", await TestApiServer.ReadErrorCodeAsync(overLimit));
        Assert.Single(server.Service.Submissions);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_slow_service_gives_status_504()
    {
        await using var server = await TestApiServer.StartAsync(
            new() { RequestTimeout = TimeSpan.FromMilliseconds(200) });
        var gate = new TaskCompletionSource();
        server.Service.Gate = gate.Task;
        using var client = server.CreateClient(Role.Viewer);
        using var response = await client.GetAsync(Campaigns);
        Assert.Equal(HttpStatusCode.GatewayTimeout, response.StatusCode);
        Assert.Equal("TIMEOUT", await TestApiServer.ReadErrorCodeAsync(response));
        gate.SetResult();
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("POST /api/v1/campaigns HTTP/1.1\r\nHost: localhost\r\nX-Slow: ")]
    [InlineData("POST /api/v1/campaigns HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer TOKEN\r\n"
        + "Content-Length: 1000\r\n\r\nslow")]
    public async Task A_client_that_sends_too_slowly_is_disconnected(string sent)
    {
        await using var server = await TestApiServer.StartAsync(new()
        {
            HeaderTimeout = TimeSpan.FromSeconds(1),
            SlowBodyGracePeriod = TimeSpan.FromSeconds(1.1),
        });
        using var tcp = new TcpClient();
        await tcp.ConnectAsync(server.Address.Host, server.Address.Port);
        var text = sent.Replace("TOKEN", server.Tokens[Role.Submitter], StringComparison.Ordinal);
        await tcp.GetStream().WriteAsync(Encoding.ASCII.GetBytes(text));
        using var reader = new StreamReader(tcp.GetStream());
        var response = await reader.ReadToEndAsync().WaitAsync(TimeSpan.FromSeconds(20));
        Assert.True(response.Length == 0 || response.Contains("HTTP/1.1 408", StringComparison.Ordinal), response);
        Assert.Empty(server.Service.Submissions);
    }

    [Fact]
    public async Task A_server_without_tokens_serves_no_local_user()
    {
        await using var server = await TestApiServer.StartAsync(hasTokens: false);
        using var client = server.CreateClient(null);

        using var submitted = await client.PostAsync(Campaigns, new StringContent("x"));
        using var metrics = await client.GetAsync("/metrics");

        Assert.Equal(HttpStatusCode.Unauthorized, submitted.StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, metrics.StatusCode);
        Assert.Empty(server.Service.Submissions);
    }

    private static byte[] CreateBody(int length)
    {
        var bytes = new byte[length];
        bytes.AsSpan().Fill((byte)'x');
        return bytes;
    }
}
