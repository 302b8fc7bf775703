using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Hosting;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>The HTTP API of a silo on loopback, backed by a fake or real campaign service.</summary>
internal sealed class FakeCluster : IAsyncDisposable
{
    private readonly ICampaignService _service;
    private readonly TempFolder _folder = new();
    private WebApplication? _app;

    private FakeCluster(ICampaignService service) => _service = service;

    public FakeCampaignService Service => (FakeCampaignService)_service;

    public string Address { get; private set; } = "";

    /// <summary>Starts the API on a free port. Without a tokens file, a request gets the local user's token.</summary>
    public static async Task<FakeCluster> StartAsync(FakeCampaignService? service = null, string? tokensFile = null)
    {
        var cluster = new FakeCluster(service ?? new FakeCampaignService());
        await cluster.ListenAsync(0, tokensFile);
        return cluster;
    }

    /// <summary>Starts the HTTP API on a free port in front of a real grid.</summary>
    public static async Task<FakeCluster> StartForAsync(ICampaignService grid)
    {
        var cluster = new FakeCluster(grid);
        await cluster.ListenAsync(0, tokensFile: null);
        return cluster;
    }

    /// <summary>Stops the API, as if its silo had crashed.</summary>
    public async Task StopAsync()
    {
        await _app!.DisposeAsync();
        _app = null;
    }

    /// <summary>Restarts the API on the same port.</summary>
    public Task RestartAsync() => ListenAsync(new Uri(Address).Port, null);

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
        {
            await _app.DisposeAsync();
        }

        _folder.Dispose();
    }

    private async Task ListenAsync(int port, string? tokensFile)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton(_service);
        builder.Services.AddSingleton<ISiloHealth, HealthySilo>();
        builder.Services.AddSingleton<SiloFence>();
        builder.Services.AddSingleton<IJobStore, MemoryStore>();
        builder.Services.AddSingleton<ILoginStore, LoginStore>();
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(BuiltInComponents.Catalog);
        builder.AddHttpApi(new HttpSettings(IPAddress.Loopback, port, tokensFile ?? _folder["tokens"])
        {
            Limits = new() { RequestsPerSecond = 100_000, SubmitsPerMinute = 100_000 },
        });
        _app = builder.Build();
        if (tokensFile is null)
        {
            var token = TokenFile.CreateForLocalUser(_folder["tokens"]);
            _app.Use((http, next) =>
            {
                http.Request.Headers.Authorization = $"Bearer {token}";
                return next(http);
            });
        }

        await _app.UseHttpApi().StartAsync();
        Address = HttpApi.GetUrl(_app)!;
    }

    private sealed class HealthySilo : ISiloHealth
    {
        public TimeSpan SinceStoreCheck => TimeSpan.Zero;

        public TimeSpan SinceStoreResponse => TimeSpan.Zero;

        public TimeSpan SinceProgress => TimeSpan.Zero;

        public bool IsDraining => false;

        public Task<bool> IsCutOffFromStoreAsync() => Task.FromResult(false);
    }
}
