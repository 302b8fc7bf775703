using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Silo.Hosting;
using ScenarioGrid.Web.Hosting;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>The HTTP front of a silo on loopback, before a fake grid.</summary>
internal sealed class FakeCluster : IAsyncDisposable
{
    private readonly ICampaignService _front;
    private WebApplication? _app;

    private FakeCluster(ICampaignService front) => _front = front;

    public FakeFront Front => (FakeFront)_front;

    public string Address { get; private set; } = "";

    /// <summary>Starts the front on a free port.</summary>
    public static async Task<FakeCluster> Start(FakeFront? front = null, string? tokensFile = null)
    {
        var cluster = new FakeCluster(front ?? new FakeFront());
        await cluster.Listen(0, tokensFile);
        return cluster;
    }

    /// <summary>Starts the HTTP API on a free port in front of a real grid.</summary>
    public static async Task<FakeCluster> StartForAsync(ICampaignService grid)
    {
        var cluster = new FakeCluster(grid);
        await cluster.Listen(0, tokensFile: null);
        return cluster;
    }

    /// <summary>Ends the front, as if its silo died.</summary>
    public async Task Die()
    {
        await _app!.DisposeAsync();
        _app = null;
    }

    /// <summary>Starts it again where it was.</summary>
    public Task Rise() => Listen(new Uri(Address).Port, null);

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
        {
            await _app.DisposeAsync();
        }
    }

    private async Task Listen(int port, string? tokensFile)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton(_front);
        builder.Services.AddSingleton<ISiloHealth, Well>();
        builder.Services.AddSingleton<SiloFence>();
        builder.Services.AddSingleton<IJobStore, MemoryStore>();
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<StoreProbe>();
        builder.AddHttpFront(new HttpSettings(IPAddress.Loopback, port, tokensFile));
        _app = builder.Build().UseHttpFront();
        await _app.StartAsync();
        Address = HttpApi.Address(_app)!;
    }

    private sealed class Well : ISiloHealth
    {
        public TimeSpan SinceHeartbeatAttempt => TimeSpan.Zero;

        public TimeSpan SinceProgress => TimeSpan.Zero;

        public bool IsDraining => false;
    }
}
