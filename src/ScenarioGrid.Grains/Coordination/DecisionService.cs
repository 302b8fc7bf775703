using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>Runs each piece of work on a thread of its own, which only waits for cases and evaluates them.</summary>
/// <param name="plans">The silo's plans.</param>
/// <param name="store">The job store, which is only read.</param>
/// <param name="division">The choice of the cases to divide.</param>
/// <param name="memory">The budget for the values of divided cells.</param>
/// <param name="localRun">The run of an embedded silo, or null.</param>
/// <param name="localPaths">Receives the values of the paths of that run. May be null.</param>
internal sealed class DecisionService(
    PlanCache plans, IJobStore store, DivisionPolicy division, DecisionMemoryBudget memory, RunFolder? localRun = null,
    IPathSink? localPaths = null) : IDecisionService
{
    public Task<SweepDecision?> BeginAsync(CampaignRecord campaign) => plans.BeginFollowUpAsync(campaign);

    public async Task<TaskOutcome> JoinCellAsync(
        CampaignRecord campaign, long cell, ICaseQueue cases, CancellationToken stop)
    {
        var plan = await plans.GetAsync(campaign.Id, campaign.ContentHash);
        var runner = new QueueRunner(plan.Campaign, cases, stop)
        {
            Policy = division,
            Share = DividedCells.GetShare(DividedCells.CountJoins(campaign)),
        };
        TaskOutcome Join()
        {
            var result = DividedCell.Run(plan, cell, runner, localPaths);
            return new TaskOutcome(Assignment: 0, cell / Shard.Capacity, cell, result.ToBytes())
            {
                Contributors = [.. runner.Authors.Keys],
            };
        }

        var valueBytes = (long)plan.Campaign.Paths * plan.Campaign.Measures.Count * sizeof(double);
        return await memory.RunAsync(campaign.Owner, valueBytes, () => RunOnOwnThreadAsync(Join, stop), stop);
    }

    public async Task<DecisionEvidence> GatherEvidenceAsync(
        CampaignRecord campaign, SweepDecision decision, ICaseQueue cases, CancellationToken stop)
    {
        ICaseRunner runner = await CreateRunnerAsync(campaign, cases, stop);
        decision.ExpectsMap = await NeedsMapAsync(campaign);
        var reader = new ShardReader(store, campaign);
        (long Number, CellResult?[] Results) shard = (-1, []);
        CellResult ReadSwept(long cell)
        {
            var number = cell / Shard.Capacity;
            shard = shard.Number == number ? shard : (number, reader.ReadResultsAsync(number).GetAwaiter().GetResult());
            return shard.Results[ShardRecord.GetIndex(cell)]
                ?? throw new StoreException($"the result of configuration {cell} was lost after the audit");
        }

        DecisionEvidence Gather()
        {
            var own = localRun is null ? runner : new FolderCaseRunner(localRun, runner);
            return decision.GatherEvidence(own, ReadSwept, forReport: true, stop);
        }

        return await RunOnOwnThreadAsync(Gather, stop);
    }

    public async Task<byte[]?> DrawMapAsync(
        CampaignRecord campaign, DecisionState state, string resultHash, ICaseQueue cases, CancellationToken stop)
    {
        if (!await NeedsMapAsync(campaign))
        {
            return null;
        }

        var runner = await CreateRunnerAsync(campaign, cases, stop);
        try
        {
            var map = await RunOnOwnThreadAsync(() => StressMapper.Compute(state, runner), stop);
            return StoredMap.Write(map, resultHash);
        }
        catch (Exception e) when (e is not (OperationCanceledException or StoreException))
        {
            // The verdict stands without a map. The client tries again, and reports the error.
            return null;
        }
    }

    private static Task<T> RunOnOwnThreadAsync<T>(Func<T> work, CancellationToken stop) =>
        Task.Factory.StartNew(work, stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private async Task<bool> NeedsMapAsync(CampaignRecord campaign) => await plans.WantsMapAsync(campaign)
        && StressMapper.IsDefaultFor((await plans.GetAsync(campaign.Id, campaign.ContentHash)).Campaign);

    private async Task<QueueRunner> CreateRunnerAsync(CampaignRecord campaign, ICaseQueue cases, CancellationToken stop)
    {
        var plan = await plans.GetAsync(campaign.Id, campaign.ContentHash);
        return new QueueRunner(plan.Campaign, cases, stop) { Policy = division };
    }
}
