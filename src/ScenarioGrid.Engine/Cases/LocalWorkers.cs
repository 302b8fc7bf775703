using System.Diagnostics;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The simulation of a sweep by several workers on the thread pool of this process.</summary>
/// <remarks>
/// Each worker takes whole cells. If there are at least two workers for each, the expensive cells are set aside after
/// their first time slice, and then use all workers in turn (see <see cref="DividedCell"/>).
/// </remarks>
/// <param name="plan">The campaign's plan.</param>
/// <param name="workers">The number of workers.</param>
/// <param name="report">Receives the new results and path-ticks after each time slice, on any thread.</param>
public sealed class LocalWorkers(ScenarioPlan plan, int workers, Action<IReadOnlyList<CellResult>, long> report)
{
    /// <summary>The choice of the cells to divide.</summary>
    public DivisionPolicy Policy { get; init; } = DivisionPolicy.Default;

    /// <inheritdoc cref="CellRunner.Store"/>
    public SimulationStore Store { get; init; } = SimulationStore.None;

    /// <summary>The measured speed of the cells.</summary>
    public WorkRate Rate { get; } = new();

    /// <summary>Simulates all cells, and releases each thread between the time slices of whole cells.</summary>
    /// <param name="stop">Cancels the run between time slices.</param>
    /// <returns>The results, in cell order.</returns>
    public async Task<CellResult[]> RunAsync(CancellationToken stop)
    {
        var whole = new CellResult?[checked((int)plan.Cells.Count)];
        var lastTaken = -1;
        var options = new ParallelOptions { MaxDegreeOfParallelism = workers, CancellationToken = stop };
        await Parallel.ForAsync(0, Math.Min(workers, whole.Length), options, async (_, token) =>
        {
            var instances = ScenarioFactory.CreateInstances(plan);
            while (Interlocked.Increment(ref lastTaken) is var cell && cell < whole.Length)
            {
                whole[cell] = await TryRunWholeAsync(cell, instances, token).ConfigureAwait(false);
            }
        }).ConfigureAwait(false);

        CellResult[] Complete() => [.. whole.Select((result, cell) => result ?? RunDivided(cell, options))];
        return await Task.Run(Complete, stop).ConfigureAwait(false);
    }

    /// <summary>Returns the result of a cell, or null if it should be divided.</summary>
    private async Task<CellResult?> TryRunWholeAsync(long cell, Instance[] instances, CancellationToken stop)
    {
        var runner = new CellRunner(plan, instances, [cell]) { Store = Store };
        var mayDivide = 2 * plan.Cells.Count <= workers;
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            var before = runner.PathTicks;
            var start = Stopwatch.GetTimestamp();
            runner.RunTimeSlice(TimeProvider.System);
            var seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
            Rate.Add(seconds, runner.PathTicks - before);
            if (mayDivide && !runner.IsDone && Policy.IsExpensive(plan, seconds, runner.PathTicks))
            {
                return null;
            }

            mayDivide = false;
            var finished = runner.TakeResults();
            report(finished, runner.PathTicks - before);
            if (finished is [var result])
            {
                return result;
            }

            // Let the application's other work use this pool thread between time slices.
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }
    }

    private CellResult RunDivided(long cell, ParallelOptions options)
    {
        var runner = new LocalCaseRunner(plan.Campaign, options)
        {
            Policy = Policy,
            Rate = Rate,
            Store = Store,
            BlockPaths = plan.BlockPaths,
            CountPathTicks = pathTicks => report([], pathTicks),
        };
        var result = DividedCell.Run(plan, cell, runner);
        report([result], 0);
        return result;
    }
}
