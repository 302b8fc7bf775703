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
    public static async Task<(CampaignFront Front, SiloPulse Pulse)> Start(ILedgerStore store, string name)
    {
        var (fence, time) = (new SiloFence(), TimeProvider.System);
        var limits = new AdmissionLimits();
        var campaigns = new CampaignLedger(store, limits);
        var plans = new PlanCache(campaigns, BuiltInComponents.Catalog);
        var pulse = new SiloPulse(store, name, 1, "1", time, fence, NullLogger<SiloPulse>.Instance);
        await pulse.Start();
        var neighbours = new Neighbours(pulse, time);
        var dispatcher = new Dispatcher(store, campaigns, plans, neighbours, pulse, fence, new WorkSignal(), time,
            NullLogger<Dispatcher>.Instance);
        return (new CampaignFront(store, campaigns, plans, neighbours, dispatcher, pulse, fence,
            null!, NullLogger<CampaignFront>.Instance), pulse);
    }
}
