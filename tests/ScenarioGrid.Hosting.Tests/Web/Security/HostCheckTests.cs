using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Hosting.Tests.Web.Api;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

public class HostCheckTests
{
    private static readonly string[] Methods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("evil.example", null, true, 400)]
    [InlineData("localhost.evil.example", null, true, 400)]
    [InlineData("grid.example.evil.example:8080", null, true, 400)]
    [InlineData("localhost", "http://evil.example", true, 403)]
    [InlineData("localhost", "http://localhost:1", true, 403)]
    [InlineData("localhost", "null", true, 403)]
    [InlineData("192.0.2.1", null, false, 400)]
    [InlineData("evil.example", null, false, 400)]
    public async Task An_unknown_host_or_a_foreign_origin_is_rejected_for_every_method(
        string host, string? origin, bool hasTokens, int status)
    {
        await using var server = await TestApiServer.StartAsync(hasTokens: hasTokens);
        foreach (var method in Methods)
        {
            foreach (var path in new[] { "/api/v1/campaigns", "/health/live", "/metrics" })
            {
                Assert.Equal(status, await GetStatusAsync(server, method, path, host, origin));
            }
        }

        Assert.Empty(server.Service.Submissions);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("localhost:8080", null)]
    [InlineData("LOCALHOST", "http://localhost")]
    [InlineData("127.0.0.1:1234", "http://127.0.0.1:1234")]
    [InlineData("[::1]:8080", "http://[::1]:8080")]
    [InlineData("192.0.2.1:8080", null)]
    [InlineData("grid.example", "https://grid.example")]
    public async Task Allowed_hosts_and_same_origin_requests_are_served(string host, string? origin)
    {
        await using var server = await TestApiServer.StartAsync();
        Assert.Equal(200, await GetStatusAsync(server, "GET", "/api/v1/campaigns", host, origin));
    }

    [Fact]
    public async Task Every_response_has_the_security_headers()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        string[] paths = ["/api/v1/campaigns", "/api/v1/campaigns/none", "/nothing", "/health/live", "/metrics"];
        foreach (var path in paths)
        {
            using var response = await client.GetAsync(path);
            Assert.Equal("default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
                + "img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'self'",
                GetHeader(response, "Content-Security-Policy"));
            Assert.Equal("nosniff", GetHeader(response, "X-Content-Type-Options"));
            Assert.Equal("no-referrer", GetHeader(response, "Referrer-Policy"));
            Assert.Equal("same-origin", GetHeader(response, "Cross-Origin-Opener-Policy"));
            Assert.Equal("same-origin", GetHeader(response, "Cross-Origin-Resource-Policy"));
            Assert.False(response.Headers.Contains("Server"));
            Assert.False(response.Headers.Contains("Set-Cookie"));
            Assert.False(response.Headers.Contains("Access-Control-Allow-Origin"));
        }
    }

    private static string GetHeader(HttpResponseMessage response, string name) =>
        Assert.Single(response.Headers.GetValues(name));

    private static async Task<int> GetStatusAsync(
        TestApiServer server, string method, string path, string host, string? origin)
    {
        using var client = server.CreateClient(Role.Operator);
        using var request = new HttpRequestMessage(new HttpMethod(method), path) { Headers = { Host = host } };
        if (origin is not null)
        {
            request.Headers.Add("Origin", origin);
        }

        using var response = await client.SendAsync(request);
        return (int)response.StatusCode;
    }
}
