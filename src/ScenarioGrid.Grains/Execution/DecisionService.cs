using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Runtime.Placement;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <summary>Runs the decision process on the auditing silo and distributes its cases over the cluster.</summary>
/// <remarks>
/// The cases are not recorded in the job store. A case whose silo fails is simulated on the auditing silo. If that silo
/// fails, another one takes over the audit and starts the process again.
/// </remarks>
internal sealed class DecisionService(
    PlanCache plans, CampaignRepository campaigns, PartitionPlacement placement, ClusterView cluster,
    IGrainFactory grains, IHostApplicationLifetime lifetime, ILogger<DecisionService> log) : IDecisionService
{
    public async Task<SweepDecision?> BeginAsync(CampaignRecord campaign) => await plans.IsSweepOnlyAsync(campaign)
        ? null
        : new SweepDecision((await plans.GetAsync(campaign.Id, campaign.ContentHash)).Campaign);

    public async Task<DecisionEvidence?> GatherEvidenceAsync(CampaignRecord campaign, SweepDecision decision)
    {
        var stop = lifetime.ApplicationStopping;
        var runner = new BlockingRunner(requests => RunBatchAsync(campaign, requests, stop));
        try
        {
            return await Task.Factory.StartNew(
                () => decision.GatherEvidence(runner, forReport: true, stop), CancellationToken.None,
                TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
        catch (Exception e) when (!IsTransient(e))
        {
            // The process is deterministic, so it would fail in the same way on every silo.
            log.LogError(e, "the simulations after the sweep of {Campaign} failed", campaign.Id);
            await campaigns.CancelAsync(campaign.Id, $"the simulations after the sweep failed: {e.Message}");
            return null;
        }
    }

    /// <summary>Returns true for a failure of the cluster, after which the audit is attempted again.</summary>
    private static bool IsTransient(Exception exception) =>
        exception is StoreException or GridException or OrleansException or TimeoutException or OutOfMemoryException;

    /// <summary>Simulates a batch, with about as many cases in progress on a silo as it has workers.</summary>
    private async Task<CellResult[]> RunBatchAsync(
        CampaignRecord campaign, IReadOnlyList<CaseRequest> requests, CancellationToken stop)
    {
        await ThrowIfAuditEndedAsync(campaign);
        var silos = await placement.GetEligibleSilosAsync();
        var slotsPerSilo = Math.Max(1, cluster.Last.Silos.Workers / silos.Count);
        var results = new CellResult[requests.Count];
        var lastTaken = -1;
        async Task WorkAsync(SiloAddress silo)
        {
            while (Interlocked.Increment(ref lastTaken) is var index && index < requests.Count)
            {
                try
                {
                    results[index] = await RunCaseAsync(campaign, requests[index], silo, stop);
                }
                catch (Exception e) when (e is not OperationCanceledException && !silo.Equals(placement.LocalSilo))
                {
                    log.LogWarning(e, "{Silo} failed to simulate a case of {Campaign}", silo, campaign.Id);
                    results[index] = await RunCaseAsync(campaign, requests[index], placement.LocalSilo, stop);
                    return;
                }
            }
        }

        await Task.WhenAll(Enumerable.Range(0, slotsPerSilo).SelectMany(_ => silos).Select(WorkAsync));
        return results;
    }

    private async Task<CellResult> RunCaseAsync(
        CampaignRecord campaign, CaseRequest request, SiloAddress silo, CancellationToken stop)
    {
        var json = request.ToJson();
        var grain = grains.GetGrain<ICaseGrain>(Guid.NewGuid());
        RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            if (await grain.Advance(campaign.Id, campaign.ContentHash, json).WaitAsync(stop) is { } result)
            {
                return CellResult.Read(result);
            }
        }
    }

    private async Task ThrowIfAuditEndedAsync(CampaignRecord claimed)
    {
        var record = await campaigns.FindAsync(claimed.Id);
        if (record is not { State: CampaignState.Auditing } || !record.IsSameIncarnation(claimed)
            || record.Auditor != claimed.Auditor)
        {
            throw new OperationCanceledException($"{claimed.Auditor} no longer audits {claimed.Id}");
        }
    }

    /// <summary>The adapter that lets the decision process, which has a thread of its own, wait for a batch.</summary>
    private sealed class BlockingRunner(Func<IReadOnlyList<CaseRequest>, Task<CellResult[]>> runBatch) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) =>
            runBatch(requests).GetAwaiter().GetResult();
    }
}
