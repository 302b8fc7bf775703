using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.Coordination;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>Tests of the evaluation of shards during a sweep. A campaign of 600 cells has three shards.</summary>
public sealed class EarlyAuditTests
{
    private const int Cells = 600;

    private static readonly ScenarioPlan Plan =
        new(ReferenceCampaign.Read(ReferenceCampaign.Text(paths: 16, skipIdle: false)));

    private static readonly HashSet<string> NoSilos = [];

    private readonly JobStoreFixture _grid = new();

    [Fact]
    public async Task Only_the_shards_before_the_first_open_cell_count_as_filled()
    {
        var coordinator = await _grid.Coordinate(await _grid.Accept(Cells));
        Assert.Equal(0, coordinator.Ledger.FilledShards);
        await coordinator.Ledger.OpenCellsAsync(Cells);
        var others = Enumerable.Range(0, Cells).Where(cell => cell != 300);

        await coordinator.Report("s1", [.. others.Select(cell => SteppedCoordinator.Outcome(cell))]);
        Assert.Equal(1, coordinator.Ledger.FilledShards);
        await coordinator.Report("s1", SteppedCoordinator.Outcome(300));
        Assert.Equal(3, coordinator.Ledger.FilledShards);
    }

    [Fact]
    public async Task An_audit_that_began_early_has_the_hash_and_the_counts_of_all_results()
    {
        var outcome = await CompleteAsync(NoSilos);

        var results = Enumerable.Range(0, Cells).Select(cell => JobStoreFixture.Result(cell, isFailed: cell == 7));
        Assert.Empty(outcome.Invalid);
        Assert.Equal((CellResult.Hash(results), Cells, 1), (outcome.Hash, outcome.Done, outcome.Failed));
        Assert.Equal(Cells, outcome.Assessment.Counts.Done);
    }

    [Fact]
    public async Task Completion_finds_a_result_that_has_changed_since_it_was_evaluated()
    {
        var changed = PackedResults.Pack([(JobStoreFixture.Result(9) with { Cell = 8 }).ToBytes()]);

        var outcome = await CompleteAsync(NoSilos, new StoreEffect.Append(StoreKeys.Results("job", 0), changed));

        Assert.Equal([8], Assert.Single(outcome.Invalid).Value.Indices);
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task Completion_finds_a_shard_that_was_lost_since_it_was_evaluated(bool losesRecord)
    {
        var key = losesRecord ? StoreKeys.Shard("job", 1) : StoreKeys.Results("job", 1);

        var outcome = await CompleteAsync(NoSilos, new StoreEffect.Delete(key));

        Assert.Equal((1, Shard.Capacity), (Assert.Single(outcome.Invalid).Key, outcome.Invalid[1].Count));
    }

    [Theory]
    [InlineData("s1", Cells), InlineData("s2", 0)]
    public async Task Completion_rejects_the_results_of_a_silo_that_has_proved_faulty_since(string silo, int invalid)
    {
        var outcome = await CompleteAsync(new HashSet<string> { silo });

        Assert.Equal(invalid, outcome.Invalid.Values.Sum(cells => cells.Count));
    }

    [Fact]
    public async Task An_audit_continues_where_it_stopped_and_stays_current()
    {
        var campaign = await ComputeAsync("job");
        var early = new EarlyAudits(own => Task.FromResult(CreateAudit(own, decision: null)), maxBytes: 0);

        early.Advance(campaign, shards: 1, _grid.Runtime, CancellationToken.None);
        early.Advance(campaign, shards: 2, _grid.Runtime, CancellationToken.None);

        using var audit = await early.TakeAsync(campaign);
        Assert.Equal(2 * Shard.Capacity, audit!.GetOutcome().Assessment.Counts.Done);
        Assert.True(await audit.IsCurrentAsync(NoSilos, CancellationToken.None));
        Assert.Null(await early.TakeAsync(campaign));
    }

    [Fact]
    public async Task A_sweep_without_room_is_not_evaluated_early_and_a_stopped_coordinator_frees_its_room()
    {
        CampaignRecord[] campaigns = [await ComputeAsync("a"), await ComputeAsync("b"), await ComputeAsync("c")];
        var early = new EarlyAudits(
            own => Task.FromResult(CreateAudit(own, new SweepDecision(Plan.Campaign))),
            new SweepDecision(Plan.Campaign).ShortlistBytes);
        using var stop = new CancellationTokenSource();

        early.Advance(campaigns[0], shards: 1, _grid.Runtime, stop.Token);
        early.Advance(campaigns[1], shards: 1, _grid.Runtime, CancellationToken.None);
        await stop.CancelAsync();
        early.Advance(campaigns[2], shards: 1, _grid.Runtime, CancellationToken.None);

        var audits = await Task.WhenAll(campaigns.Select(early.TakeAsync));
        Assert.Equal([null, null, 1], audits.Select(audit => audit?.Shards));
    }

    private SweepAudit CreateAudit(CampaignRecord campaign, SweepDecision? decision) =>
        new(_grid.Store, campaign, new RunAssessor(Cells, currentCell: null, evaluate: null), decision);

    private async Task<CampaignRecord> ComputeAsync(string id)
    {
        var campaign = await _grid.Accept(Cells, id);
        await _grid.Compute(campaign, fails: cell => cell == 7);
        return campaign;
    }

    /// <summary>Evaluates two shards early, changes the store, and then runs the final pass.</summary>
    private async Task<AuditOutcome> CompleteAsync(IReadOnlySet<string> faultySilos, params StoreEffect[] changes)
    {
        var campaign = await ComputeAsync("job");
        var plans = new PlanCache(_grid.Campaigns, TestCluster.Catalog);
        plans.Add(campaign.Id, campaign.ContentHash, JobStoreFixture.Submission("text"), Plan);
        var audit = new CompletionAudit(_grid.Store, plans);
        audit.EvaluateEarly(campaign, shards: 2, _grid.Runtime, CancellationToken.None);
        await _grid.ApplyEffectsAsync(changes);
        return await audit.RunAsync(
            campaign, faultySilos, (await _grid.Coordinate(campaign)).Cases, CancellationToken.None);
    }
}
