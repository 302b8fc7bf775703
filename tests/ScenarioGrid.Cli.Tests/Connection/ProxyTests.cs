using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>.NET reads the proxy settings once per process, so each test starts the CLI.</summary>
[Trait("Length", "Long")]
public class ProxyTests
{
    private const string Token = "sg_example";

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("localhost")]
    public async Task The_token_for_a_loopback_cluster_does_not_reach_the_proxy(string host)
    {
        await using var proxy = await RecordingServer.StartAsync(HttpStatusCode.Forbidden);
        await using var silo = await RecordingServer.StartAsync(HttpStatusCode.Forbidden);

        await RunAsync(proxy, "cluster", "status", "--cluster", $"http://{host}:{silo.Port}");

        Assert.Empty(proxy.Requests);
        Assert.Contains(silo.Requests, request => request.Authorization == $"Bearer {Token}");
    }

    [Fact]
    public async Task A_silo_checks_its_health_without_the_proxy()
    {
        await using var proxy = await RecordingServer.StartAsync(HttpStatusCode.Forbidden);
        await using var silo = await RecordingServer.StartAsync(HttpStatusCode.OK);

        var (exitCode, _, _) = await RunAsync(proxy, "silo", "--health", $"http://127.0.0.1:{silo.Port}/health/live");

        Assert.Equal(0, exitCode);
        Assert.Empty(proxy.Requests);
        Assert.Single(silo.Requests);
    }

    [Fact]
    public async Task A_remote_cluster_is_reached_through_the_proxy()
    {
        await using var proxy = await RecordingServer.StartAsync(HttpStatusCode.Forbidden);

        await RunAsync(proxy, "cluster", "status", "--cluster", "http://grid.invalid:8080");

        Assert.Contains(proxy.Requests, request => request.Host == "grid.invalid");
    }

    private static async Task<CliResult> RunAsync(RecordingServer proxy, params string[] args)
    {
        // The lower-case names take precedence over any that this process has inherited.
        var environment = new Dictionary<string, string>
        {
            ["http_proxy"] = $"http://127.0.0.1:{proxy.Port}",
            ["no_proxy"] = "other.invalid",
            ["SCENARIOGRID_TOKEN"] = Token,
        };
        using var process = CliProcess.StartWith(environment, args);
        return await process.WaitForExitAsync();
    }

    /// <summary>A loopback server that answers every request with one status.</summary>
    private sealed class RecordingServer(WebApplication app) : IAsyncDisposable
    {
        public ConcurrentQueue<(string Host, string? Authorization)> Requests { get; } = new();

        public int Port => new Uri(app.Urls.Single()).Port;

        public static async Task<RecordingServer> StartAsync(HttpStatusCode status)
        {
            var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
            builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
            var web = builder.Build();
            var server = new RecordingServer(web);
            web.Run(context =>
            {
                server.Requests.Enqueue((context.Request.Host.Host, context.Request.Headers.Authorization));
                context.Response.StatusCode = (int)status;
                return Task.CompletedTask;
            });
            await web.StartAsync();
            return server;
        }

        public ValueTask DisposeAsync() => app.DisposeAsync();
    }
}
