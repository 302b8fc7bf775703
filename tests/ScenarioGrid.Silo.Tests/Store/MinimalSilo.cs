using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Models;

namespace ScenarioGrid.Silo.Tests.Store;

/// <summary>The services of a silo that handle client requests, without Orleans and without workers.</summary>
internal static class MinimalSilo
{
    public static async Task<(CampaignService Service, HeartbeatService Heartbeat)> StartAsync(
        IJobStore store, string name)
    {
        var fence = new SiloFence();
        var time = TimeProvider.System;
        var limits = new AdmissionLimits();
        var campaigns = new CampaignRepository(store, limits);
        var plans = new PlanCache(campaigns, BuiltInComponents.Catalog);
        var heartbeat = new HeartbeatService(store, name, 1, "1", time, fence, NullLogger<HeartbeatService>.Instance);
        await heartbeat.StartAsync();
        var clusterView = new ClusterView(heartbeat, time);
        var dispatcher = new Dispatcher(store, campaigns, plans, clusterView, heartbeat, fence, new WorkSignal(), time,
            NullLogger<Dispatcher>.Instance);
        return (new CampaignService(store, campaigns, plans, clusterView, dispatcher, heartbeat, fence,
            null!, NullLogger<CampaignService>.Instance), heartbeat);
    }
}
