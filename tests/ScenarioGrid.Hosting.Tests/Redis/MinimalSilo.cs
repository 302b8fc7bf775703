using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Models;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>The services of a silo that handle client requests, without Orleans and without workers.</summary>
internal static class MinimalSilo
{
    public static async Task<(CampaignService Service, StoreMonitor Monitor)> StartAsync(
        IJobStore store, string name)
    {
        var fence = new SiloFence();
        var time = TimeProvider.System;
        var limits = new AdmissionLimits();
        var campaigns = new CampaignRepository(store, limits);
        var plans = new PlanCache(campaigns, BuiltInComponents.Catalog);
        var silo = new LocalSilo(name, 1, "1", fence, time);
        var monitor = new StoreMonitor(store, silo, time, NullLogger<StoreMonitor>.Instance);
        await monitor.StartAsync();
        var workers = new WorkerServices(silo, runtime: null!, time, NullLogger<Dispatcher>.Instance);
        var service = new CampaignService(
            store, campaigns, plans, new ClusterView(runtime: null!, time), new Dispatcher(campaigns, plans, workers),
            silo, monitor, new SpaceReclaimer(campaigns, NullLogger<SpaceReclaimer>.Instance),
            NullLogger<CampaignService>.Instance);
        return (service, monitor);
    }
}
