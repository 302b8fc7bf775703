using System.Diagnostics;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Sweeps;

/// <summary>A sweep whose cells a search in this process has already computed.</summary>
/// <param name="run">The run, which has only the cells that the search evaluated.</param>
/// <param name="results">The results, in the order of the run's cells.</param>
/// <param name="store">The paths that the search has simulated.</param>
/// <param name="clock">The time since the search began.</param>
internal sealed class SearchedSweep(
    RunFolder run, IEnumerable<CellResult> results, SimulationStore store, Stopwatch clock) : ISweep
{
    public long DisputedCells => 0;

    public SimulationStore Store => store;

    public Task<bool> RunAsync(CancellationToken stop)
    {
        run.Add([.. results.Select((result, index) => result with { Cell = index })]);
        return Task.FromResult(true);
    }

    public void RecordEnd() => run.End("completed", clock.Elapsed.TotalSeconds);

    public void RecordInterruption() => run.End("interrupted", clock.Elapsed.TotalSeconds);
}
