using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Runtime.Hosting;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.ModelChecking;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The service registrations that every silo needs, whether embedded or in a cluster.</summary>
public static class GridHosting
{
    /// <summary>Time after which a time slice counts as stuck. A normal slice takes about 50 ms.</summary>
    public static readonly TimeSpan DefaultSliceTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Adds the grains, repositories, workers and campaign service to a silo.</summary>
    /// <remarks>
    /// The defaults, an in-memory store and no limits, suit a standalone silo. A cluster must register its own
    /// <see cref="IJobStore"/> and <see cref="AdmissionLimits"/> before calling this method.
    /// </remarks>
    /// <param name="silo">The silo.</param>
    /// <param name="catalog">The available component kinds.</param>
    /// <param name="workers">
    /// Number of worker slots, each with one compute thread. Use 0 for a silo that only hosts grains.
    /// </param>
    /// <param name="sliceTimeout">Time after which a time slice counts as stuck.</param>
    public static ISiloBuilder AddScenarioGrid(
        this ISiloBuilder silo, ComponentCatalog catalog, int workers, TimeSpan? sliceTimeout = null)
    {
        var services = silo.Services;
        silo.AddIncomingGrainCallFilter<GridExceptionFilter>();
        silo.AddGrainDirectory(SiloDirectory.Name, (_, _) => new SiloDirectory());
        silo.Configure<SiloMessagingOptions>(o => o.ResponseTimeout = TimeSpan.FromSeconds(10));
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<IJobStore, MemoryStore>();
        services.TryAddSingleton(new AdmissionLimits(int.MaxValue, long.MaxValue));
        services.AddSingleton(catalog);
        services.AddSingleton<PlanCache>();
        services.AddSingleton<WorkSignal>();
        services.AddSingleton<SiloFence>();
        services.AddSingleton<CampaignRepository>();
        services.AddSingleton<ClusterView>();
        services.AddSingleton<PartitionPlacement>();
        services.AddSingleton<SpareWorkers>();
        services.AddSingleton<SplitServices>();
        services.AddSingleton<CheckMemoryBudget>();
        services.AddSingleton<CheckRepository>();
        services.AddSingleton<CheckRunner>();
        services.AddSingleton<IDecisionService, DecisionService>();
        services.AddSingleton<Dispatcher>();
        services.AddSingleton<CampaignService>();
        services.AddSingleton<ICampaignService>(s => s.GetRequiredService<CampaignService>());
        services.AddSingleton(s => new ComputePool(
            Math.Max(1, workers), sliceTimeout ?? DefaultSliceTimeout, s.GetRequiredService<TimeProvider>()));
        services.AddSingleton(s => CreateHeartbeatService(s, catalog, workers));
        services.AddSingleton<ISiloHealth, SiloHealth>();
        services.AddSingleton<GridGauges>();
        services.AddSingleton<WorkerService>();
        services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(s => s.GetRequiredService<WorkerService>());
        return silo;
    }

    private static HeartbeatService CreateHeartbeatService(
        IServiceProvider services, ComponentCatalog catalog, int workers)
    {
        var store = services.GetRequiredService<IJobStore>();
        var name = services.GetRequiredService<ILocalSiloDetails>().SiloAddress.ToParsableString();
        var time = services.GetRequiredService<TimeProvider>();
        var fence = services.GetRequiredService<SiloFence>();
        var compute = services.GetRequiredService<ComputePool>();
        var log = services.GetRequiredService<ILogger<HeartbeatService>>();
        return new HeartbeatService(store, name, workers, ClusterVersion.Compute(catalog), time, fence, log)
        {
            WorkerBytes = services.GetRequiredService<AdmissionLimits>().WorkerBytes ?? WorkerMemory.GetBudget(workers),
            CountSpareThreads = () => compute.SpareThreads,
        };
    }
}
