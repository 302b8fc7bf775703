using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Tests.Coordination;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>An in-memory job store with helpers to submit, compute and audit campaigns.</summary>
internal sealed class JobStoreFixture
{
    private static readonly Lazy<ScenarioPlan> Plan =
        new(() => new ScenarioPlan(ReferenceCampaign.Read(ReferenceCampaign.Text(paths: 16, skipIdle: false))));

    public MemoryStore Store { get; } = new(TimeProvider.System);

    public CampaignRepository Campaigns => new(Store, new AdmissionLimits());

    public ManualTime Time { get; } = new();

    public FakeRuntime Runtime { get; } = new();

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

    /// <summary>Starts a coordinator on a silo that computes nothing.</summary>
    public async Task<SteppedCoordinator> Coordinate(CampaignRecord campaign)
    {
        var silo = new LocalSilo($"host@{Guid.NewGuid()}", workers: 0, engine: "1", new SiloFence(), Time);
        var monitor = new StoreMonitor(Store, silo, Time, NullLogger<StoreMonitor>.Instance);
        var plans = new PlanCache(Campaigns, TestCluster.Catalog);
        plans.Add(campaign.Id, campaign.ContentHash, Submission("text"), Plan.Value);
        var services = new CoordinatorServices(
            Store, Campaigns, new CompletionAudit(Store, plans), silo, monitor, Runtime, Time,
            NullLogger<CampaignCoordinator>.Instance);
        var writer = new FencedWriter(services, campaign.Id, CancellationToken.None);
        await writer.LoadAsync();
        var coordinator = new SteppedCoordinator(writer, services);
        await coordinator.Ledger.RefreshFaultySilosAsync();
        return coordinator;
    }

    /// <summary>Stores a result for every open cell of a campaign.</summary>
    public async Task Compute(CampaignRecord campaign, Func<long, bool>? fails = null)
    {
        var coordinator = await Coordinate(campaign);
        await coordinator.Ledger.OpenCellsAsync(campaign.Cells);
        var cells = coordinator.Ledger.Shards.SelectMany(shard => shard.Record.Open.Indices.Select(shard.GetCell));
        await coordinator.Report(
            "s1", [.. cells.Select(cell => SteppedCoordinator.Outcome(cell, fails?.Invoke(cell) == true))]);
    }

    /// <summary>Begins a requested retry, or else audits the campaign. Returns null if it has ended.</summary>
    public async Task<CampaignRecord?> Audit(CampaignRecord campaign)
    {
        var coordinator = await Coordinate(campaign);
        if (!coordinator.Writer.Campaign.IsActive)
        {
            return null;
        }

        try
        {
            if (coordinator.Writer.Campaign.IsRetrying)
            {
                await coordinator.Lifecycle.BeginRetryAsync();
            }
            else
            {
                // The first step runs the audit, and the second applies its outcome.
                await coordinator.Ledger.OpenCellsAsync(campaign.Cells);
                await coordinator.Lifecycle.AdvanceAsync();
                await coordinator.Lifecycle.AdvanceAsync();
            }

            await coordinator.Write();
            return await Campaigns.FindAsync(campaign.Id);
        }
        catch (CoordinatorReplacedException)
        {
            return null;
        }
    }

    /// <summary>
    /// Changes the store directly. Effects need a change to carry them, so this writes an unused key.
    /// </summary>
    public Task ApplyEffectsAsync(params StoreEffect[] effects) =>
        Store.ApplyAsync(new StoreChange("unused", ExpectedVersion: 0, Value: [], effects));

    public async Task<long> GetCounter(string counter, string id = "job") =>
        (await Campaigns.GetCountersAsync(id)).GetValueOrDefault(counter);
}
