using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Reuse;

/// <summary>The hash of some results, and the path-ticks that were simulated for them.</summary>
internal sealed record Work(string Hash, long PathTicks);

/// <summary>A store in a temporary folder, and the kinds of simulation that a run asks of it.</summary>
internal sealed class StoreRig : IDisposable
{
    public string Folder { get; } = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;

    /// <summary>Runs some cells, or all of them.</summary>
    public static Work Sweep(Campaign campaign, SimulationStore store, IEnumerable<long>? cells = null)
    {
        var plan = new ScenarioPlan(campaign);
        cells ??= Enumerable.Range(0, (int)plan.Cells.Count).Select(cell => (long)cell);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), cells) { Store = store };
        return new Work(CellResult.Hash(runner.RunToEnd()), runner.PathTicks);
    }

    public static Work Run(Campaign campaign, SimulationStore store, params IReadOnlyList<CaseRequest> requests)
    {
        var pathTicks = 0L;
        var runner = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 })
        {
            Store = store, CountPathTicks = count => pathTicks += count,
        };
        return new Work(CellResult.Hash(runner.Run(requests)), pathTicks);
    }

    /// <summary>Returns a request of each kind that the checks make of the first cell.</summary>
    public static CaseRequest[] ListChecks(Campaign campaign)
    {
        var plain = new CaseRequest(new CellGrid(campaign.Sweep, campaign.Seed).Settings(0), campaign.Paths);
        var peaks = plain with { MeasuresOnlyCriteria = true, MeasuresPeaks = true, KeepsPathValues = true };
        var owner = campaign.Instances.First(instance => instance.Values.Length > 0);
        InputOverride[] unchanged = [new(owner.Name, owner.Kind.Parameters[0].Name, owner.Values[0])];
        var later = new Continuation(campaign.Grid.Horizon + 2 * campaign.Grid.BaseTick, HasUnfinishedStress: true);
        int[] limited = [.. campaign.Limits.Select(limit => limit.Measure)];
        return
        [
            plain,
            peaks with { Continuation = later },
            peaks with { Overrides = unchanged, HasOwnTimeGrid = true, OmitsEstimates = true, SeedOffset = 1 },
            plain with { Block = new BlockRequest(limited) { Series = limited, ReportsCredit = true } },
        ];
    }

    /// <summary>Opens the store as a new process would.</summary>
    public SimulationStore Open(long maxBytes = SimulationStore.DefaultBytes) => new(Folder, maxBytes);

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
