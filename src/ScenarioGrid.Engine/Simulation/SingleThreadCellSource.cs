using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>A source of results that runs cells on one thread, for campaigns too small to be worth a silo.</summary>
/// <param name="pathValues">Receives the values of the individual paths. May be null.</param>
/// <param name="work">Counts the path-ticks. May be null.</param>
public sealed class SingleThreadCellSource(IPathSink? pathValues = null, WorkMeter? work = null) : ICellSource
{
    /// <summary>
    /// Most steps of one instance on one path. At the usual 100 to 500 ns per step, they take less than the two
    /// CPU-seconds that a silo needs to start.
    /// </summary>
    private const double MaxSteps = 2e6;

    /// <summary>Most cells, because each also has a cost that does not depend on its steps.</summary>
    private const int MaxCells = 64;

    /// <inheritdoc cref="CellRunner.Store"/>
    public SimulationStore Store { get; init; } = SimulationStore.None;

    /// <summary>Returns true if one thread completes a campaign sooner than a silo would start.</summary>
    /// <remarks>Campaigns with plug-ins need a silo, which detects a component that does not return.</remarks>
    public static bool IsSuitable(Campaign campaign, long cells)
    {
        var paths = (double)cells * (1 + campaign.StressCases.All.Count) * campaign.Paths;
        return cells <= MaxCells
            && paths * campaign.Ticks * campaign.Instances.Count <= MaxSteps
            && Plugin.FindAll(campaign.Catalog).Count == 0;
    }

    /// <inheritdoc/>
    public async Task RunAsync(
        ScenarioPlan plan, IEnumerable<CellResult> known, Action<IReadOnlyList<CellResult>> arrived,
        Action<RunProgress> progress, CancellationToken stop)
    {
        List<CellResult> results = [.. known];
        var cells = Enumerable.Range(0, checked((int)plan.Cells.Count)).Select(cell => (long)cell);
        var missing = plan.Campaign.FirstCells.Concat(plan.Cells.ListScouts()).Concat(cells)
            .Except(results.ConvertAll(result => result.Cell));
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), missing, pathValues) { Store = Store };
        while (!runner.IsDone)
        {
            var counted = runner.FinishedPathTicks;
            await Task.Run(() => runner.RunTimeSlice(TimeProvider.System), stop).ConfigureAwait(false);
            work?.Add(runner.FinishedPathTicks - counted);
            if (runner.TakeResults() is { Count: > 0 } finished)
            {
                results.AddRange(finished);
                arrived(finished);
            }

            var failed = results.Count(result => result.Error is not null);
            progress(new RunProgress(plan.Cells.Count, results.Count, failed, runner.PathTicks));
        }
    }
}
