using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Models;

namespace ScenarioGrid.Silo.Tests.Store;

/// <summary>All of a silo that answers consoles, without Orleans and workers.</summary>
internal static class PlainSilo
{
    public static async Task<(CampaignService Front, HeartbeatService Pulse)> Start(IJobStore store, string name)
    {
        var fence = new SiloFence();
        var time = TimeProvider.System;
        var limits = new AdmissionLimits();
        var campaigns = new CampaignRepository(store, limits);
        var plans = new PlanCache(campaigns, BuiltInComponents.Catalog);
        var pulse = new HeartbeatService(store, name, 1, "1", time, fence, NullLogger<HeartbeatService>.Instance);
        await pulse.StartAsync();
        var neighbours = new ClusterView(pulse, time);
        var dispatcher = new Dispatcher(store, campaigns, plans, neighbours, pulse, fence, new WorkSignal(), time,
            NullLogger<Dispatcher>.Instance);
        return (new CampaignService(store, campaigns, plans, neighbours, dispatcher, pulse, fence,
            null!, NullLogger<CampaignService>.Instance), pulse);
    }
}
