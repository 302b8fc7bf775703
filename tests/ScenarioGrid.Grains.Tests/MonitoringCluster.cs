using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Hosting;
using Orleans.Serialization;
using Orleans.TestingHost;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests;

/// <summary>An in-process cluster with registered instances and monitors.</summary>
public sealed class MonitoringCluster : IAsyncDisposable
{
    private MonitoringCluster(InProcessTestCluster cluster, ShiftedClock clock, TestStorage storage)
    {
        Cluster = cluster;
        Clock = clock;
        Storage = storage;
    }

    public static ComponentCatalog Catalog { get; } = BuiltInComponents.Catalog;

    public InProcessTestCluster Cluster { get; }

    public ShiftedClock Clock { get; }

    public TestStorage Storage { get; }

    /// <summary>The services of the first silo that is running.</summary>
    public IServiceProvider Services => Cluster.GetActiveSilos().First().ServiceProvider;

    public IGrainFactory Grains => Services.GetRequiredService<IGrainFactory>();

    public IRegistryService Registry => Services.GetRequiredService<IRegistryService>();

    public ICampaignService Campaigns => Services.GetRequiredService<ICampaignService>();

    /// <summary>Starts a cluster whose silos have one worker each.</summary>
    public static async Task<MonitoringCluster> StartAsync(
        MonitoringOptions? options = null, int silos = 1, Action<ISiloBuilder>? configure = null)
    {
        var builder = new InProcessTestClusterBuilder((short)silos);
        var clock = new ShiftedClock();
        var storage = new TestStorage();
        var reminders = new SharedReminderTable();
        var jobs = new MemoryStore(TimeProvider.System);
        builder.ConfigureSilo((_, silo) =>
        {
            silo.Services.AddSingleton<TimeProvider>(clock);
            silo.Services.AddSingleton<IJobStore>(jobs);
            silo.Services.AddGrainStorage("Default", (s, _) => storage.Connect(s.GetRequiredService<Serializer>()));
            silo.AddReminders().Services.AddSingleton<IReminderTable>(reminders);
            silo.AddScenarioGrid(Catalog, workers: 1);
            silo.AddMonitoring(options ?? new MonitoringOptions());
            configure?.Invoke(silo);
        });
        var cluster = builder.Build();
        await cluster.DeployAsync();
        return new MonitoringCluster(cluster, clock, storage);
    }

    /// <summary>Deactivates all grains, so that each reads its state again.</summary>
    public Task DeactivateAllAsync() => Grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();
}
