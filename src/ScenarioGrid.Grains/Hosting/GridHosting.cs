using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Configuration;
using Orleans.Runtime.GrainDirectory;
using Orleans.Runtime.Hosting;
using Orleans.Storage;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Reuse;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The service registrations that every silo needs, whether embedded or in a cluster.</summary>
public static class GridHosting
{
    /// <summary>The name of the grain directory that <see cref="AddDurableCampaigns"/> needs.</summary>
    public const string CampaignDirectory = "campaigns";

    /// <summary>Each campaign has new grains, so the default of a million entries would fill for weeks.</summary>
    private const int DirectoryCacheSize = 20_000;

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
        silo.AddGrainService<SiloReportService>();
        silo.Configure<SiloMessagingOptions>(o => o.ResponseTimeout = TimeSpan.FromSeconds(10));
        silo.Configure<GrainDirectoryOptions>(o => o.CacheSize = DirectoryCacheSize);
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<IJobStore, MemoryStore>();
        services.TryAddSingleton(new AdmissionLimits(int.MaxValue, long.MaxValue));
        services.TryAddSingleton(DivisionPolicy.Default);
        services.TryAddSingleton<RequestQueue>();
        services.AddSingleton(catalog);
        services.AddSingleton<PlanCache>();
        services.AddSingleton<IClusterRuntime, OrleansRuntime>();
        services.AddSingleton<StoreMonitor>();
        services.AddSingleton<StoreIsolationCheck>();
        services.AddSingleton<SiloFence>();
        services.AddSingleton<CampaignRepository>();
        services.AddSingleton<ClusterView>();
        services.AddSingleton<LostSilos>();
        services.AddSingleton<PartitionPlacement>();
        services.AddSingleton<PartitionServices>();
        services.AddSingleton<DecisionMemoryBudget>();
        services.AddSingleton<SpaceReclaimer>();
        services.AddSingleton<IDecisionService, DecisionService>();
        services.AddSingleton<ISearchService, SearchService>();
        services.AddSingleton<RecordStore>();
        services.AddSingleton<CompletionAudit>();
        services.AddSingleton<CoordinatorServices>();
        services.AddSingleton<WorkerServices>();
        services.AddSingleton<Dispatcher>();
        services.AddSingleton<CampaignService>();
        services.AddSingleton<ICampaignService>(s => s.GetRequiredService<CampaignService>());
        services.AddSingleton(s => new ComputePool(
            Math.Max(1, workers), sliceTimeout ?? DefaultSliceTimeout, s.GetRequiredService<TimeProvider>()));
        services.AddSingleton(s => CreateLocalSilo(s, catalog, workers));
        services.AddSingleton<ISiloHealth, SiloHealth>();
        services.AddSingleton<GridGauges>();
        services.AddSingleton<WorkerService>();
        services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(s => s.GetRequiredService<WorkerService>());
        return silo;
    }

    /// <summary>Lets a campaign outlive the silo of its coordinator, and all silos of its engine.</summary>
    /// <remarks>
    /// The silo must have default grain storage, reminders, and a directory named <see cref="CampaignDirectory"/>.
    /// </remarks>
    public static ISiloBuilder AddDurableCampaigns(this ISiloBuilder silo)
    {
        silo.Services.AddSingleton(services => new CampaignStorage(services.GetRequiredService<IGrainStorage>()));
        silo.Services.AddSingleton<IGrainDirectoryResolver, CampaignDirectoryResolver>();
        silo.Services.AddHostedService<StrandedCampaigns>();
        return silo;
    }

    /// <summary>Lets the silos of a cluster keep the values that they have simulated, and serve them to one another.
    /// </summary>
    public static ISiloBuilder AddValueReuse(this ISiloBuilder silo, ReuseOptions options)
    {
        silo.Services.AddSingleton(options).AddSingleton<SiloValues>().AddSingleton<ClusterValues>();
        return silo;
    }

    private static LocalSilo CreateLocalSilo(IServiceProvider services, ComponentCatalog catalog, int workers)
    {
        var name = services.GetRequiredService<ILocalSiloDetails>().SiloAddress.ToParsableString();
        var time = services.GetRequiredService<TimeProvider>();
        var fence = services.GetRequiredService<SiloFence>();
        return new LocalSilo(name, workers, RunVersion.Compute(catalog), fence, time)
        {
            WorkerBytes = services.GetRequiredService<AdmissionLimits>().WorkerBytes ?? WorkerMemory.GetBudget(workers),
        };
    }
}
