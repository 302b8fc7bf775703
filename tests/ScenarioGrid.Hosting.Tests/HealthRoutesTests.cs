using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Hosting.Tests.Web.Api;

namespace ScenarioGrid.Hosting.Tests;

public class HealthRoutesTests
{
    [Fact]
    public async Task A_silo_is_live_while_it_checks_the_store_and_finishes_time_slices()
    {
        await using var server = await TestApiServer.StartAsync();
        Assert.Equal(200, await GetStatusAsync(server, "live"));
        server.Health.SinceStoreCheck = TimeSpan.FromSeconds(30.1);
        Assert.Equal(503, await GetStatusAsync(server, "live"));
        server.Health.SinceStoreCheck = TimeSpan.Zero;
        server.Health.SinceProgress = TimeSpan.FromSeconds(120.1);
        Assert.Equal(503, await GetStatusAsync(server, "live"));
        server.Health.SinceProgress = TimeSpan.FromSeconds(119);
        Assert.Equal(200, await GetStatusAsync(server, "live"));
    }

    [Fact]
    public async Task A_silo_is_not_ready_while_fenced_warming_up_or_draining()
    {
        await using var server = await TestApiServer.StartAsync();
        var fence = server.Services.GetRequiredService<SiloFence>();
        Assert.Equal(200, await GetStatusAsync(server, "ready"));
        fence.Fence("x");
        Assert.Equal(503, await GetStatusAsync(server, "ready"));
        Assert.Equal(200, await GetStatusAsync(server, "live"));
        fence.Release("x");
        server.Health.IsWarm = false;
        Assert.Equal(503, await GetStatusAsync(server, "ready"));
        server.Health.IsWarm = true;
        server.Health.IsDraining = true;
        Assert.Equal(503, await GetStatusAsync(server, "ready"));
    }

    [Fact]
    public async Task A_silo_is_not_ready_after_10_seconds_without_a_response_from_the_store()
    {
        await using var server = await TestApiServer.StartAsync();
        server.Health.SinceStoreResponse = TimeSpan.FromSeconds(10);
        Assert.Equal(200, await GetStatusAsync(server, "ready"));
        server.Health.SinceStoreResponse = TimeSpan.FromSeconds(10.1);
        Assert.Equal(503, await GetStatusAsync(server, "ready"));
        server.Health.SinceStoreResponse = TimeSpan.Zero;
        Assert.Equal(200, await GetStatusAsync(server, "ready"));
    }

    [Fact]
    public async Task The_health_check_command_exits_with_0_only_for_status_200()
    {
        await using var server = await TestApiServer.StartAsync();
        Assert.Equal(0, await HealthCheck.RunAsync($"{server.Address}health/live"));
        server.Health.SinceStoreCheck = TimeSpan.MaxValue;
        Assert.Equal(1, await HealthCheck.RunAsync($"{server.Address}health/live"));
        Assert.Equal(1, await HealthCheck.RunAsync("http://127.0.0.1:1/health/live"));
        Assert.Equal(1, await HealthCheck.RunAsync("not an address"));
    }

    private static async Task<int> GetStatusAsync(TestApiServer server, string probe)
    {
        using var client = server.CreateClient(null);
        using var response = await client.GetAsync($"/health/{probe}");
        return (int)response.StatusCode;
    }
}
