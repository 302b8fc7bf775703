using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>An in-memory job store with helpers to submit, compute and audit campaigns.</summary>
internal sealed class JobStoreFixture
{
    public MemoryStore Store { get; } = new(TimeProvider.System);

    public CampaignRepository Campaigns => new(Store, new AdmissionLimits());

    /// <summary>
    /// The function that evaluates a result against the limits, or null if the campaign has no limits.
    /// </summary>
    public Func<CellResult, Verdict>? EvaluateLimits { get; set; }

    public static CampaignSubmission Submission(string text, string? id = null) => new(text, BlockPaths: 64, Id: id);

    /// <summary>Creates a result with arbitrary values that differ from cell to cell.</summary>
    public static CellResult Result(long cell, bool isFailed = false) => isFailed
        ? new CellResult(cell, [], "numeric-fault")
        : new CellResult(cell, [new Estimate(cell * 1.5, 0, 1, 0.25, 16)], null);

    public async Task<CampaignRecord> Accept(long cells, string id = "job", string text = "text")
    {
        await Campaigns.AcceptAsync(Submission(text, id), "name", cells, "ann", engine: "1");
        return (await Campaigns.FindAsync(id))!;
    }

    /// <summary>Leases and stores every open cell of a campaign.</summary>
    public async Task Compute(CampaignRecord campaign, Func<long, bool>? fails = null)
    {
        for (var number = 0; number < Shard.CountShards(campaign.Cells); number++)
        {
            await Store.TakeNextAsync(
                StoreKeys.Cursor(campaign.Id), Shard.CountShards(campaign.Cells), StoreKeys.OpenShards(campaign.Id));
            var shard = new ShardRepository(Store, campaign, number);
            while (await AcquireLease(shard) is { } lease)
            {
                await shard.CommitAsync(lease.Token, new ResultBatch(
                    [.. lease.Cells.Select(c => Result(c, fails?.Invoke(c) == true).ToBytes())], lease.Cells.Length));
            }
        }
    }

    public static Task<Lease?> AcquireLease(ShardRepository shard, string silo = "s1", int maxCells = 256) =>
        shard.AcquireLeaseAsync(
            new LeaseRequest(silo, Slot: 0, maxCells), nowMs: 1_000, holderState: null, currentCell: _ => -1,
            hasRecovered: _ => false);

    public Task<CampaignRecord?> Audit(CampaignRecord campaign, string silo = "s1", bool isDead = false) =>
        new CompletionAudit(Campaigns, Store, CreateAssessorAsync, decisions: null)
            .RunAsync(campaign, silo, _ => isDead);

    /// <summary>
    /// Changes the store directly. Effects need a change to carry them, so this writes an unused key.
    /// </summary>
    public Task ApplyEffectsAsync(params StoreEffect[] effects) =>
        Store.ApplyAsync(new StoreChange("unused", ExpectedVersion: 0, Value: [], effects));

    public async Task<long> GetCounter(string counter, string id = "job") =>
        (await Campaigns.GetCountersAsync(id)).GetValueOrDefault(counter);

    private Task<RunAssessor> CreateAssessorAsync(CampaignRecord campaign)
    {
        EvaluatedCell Evaluate(CellResult result) =>
            new(result.Cell, [], [], [new LimitVerdict("limit", EvaluateLimits!(result), 0, 0)]);

        return Task.FromResult(new RunAssessor(campaign.Cells, null, EvaluateLimits is null ? null : Evaluate));
    }
}
