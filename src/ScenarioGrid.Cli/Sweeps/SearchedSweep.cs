using System.Diagnostics;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Sweeps;

/// <summary>A sweep whose cells the rounds of a search have already computed.</summary>
/// <param name="run">The run, which has only the cells that the search evaluated.</param>
/// <param name="rounds">The rounds.</param>
/// <param name="results">The results, in the order of the run's cells.</param>
/// <param name="clock">The time since the search began.</param>
internal sealed class SearchedSweep(
    RunFolder run, SearchRounds rounds, IEnumerable<CellResult> results, Stopwatch clock) : ISweep
{
    /// <summary>Zero, because a dispute ends the search.</summary>
    public long DisputedCells => 0;

    public Task<bool> RunAsync(CancellationToken stop)
    {
        run.Add([.. results.Select((result, index) => result with { Cell = index })]);
        rounds.CopyDecisionTo(run);
        return Task.FromResult(true);
    }

    public void RecordEnd()
    {
        run.End("completed", clock.Elapsed.TotalSeconds);
        rounds.MarkSucceeded();
    }

    public void RecordInterruption() => run.End("interrupted", clock.Elapsed.TotalSeconds);
}
