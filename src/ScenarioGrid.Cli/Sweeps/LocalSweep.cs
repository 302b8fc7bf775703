using System.Diagnostics;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Sweeps;

/// <summary>A sweep in this process: on an embedded silo, or on one thread if little of it is new.</summary>
/// <param name="run">The run.</param>
/// <param name="workers">The number of compute threads.</param>
/// <param name="progress">Receives the progress a few times per second.</param>
/// <param name="earlier">A run of the same campaign whose paths are reused, or null.</param>
internal sealed class LocalSweep(RunFolder run, int workers, Action<RunProgress> progress, RunFolder? earlier = null)
    : ISweep
{
    /// <summary>The number of stored cells whose results are saved together.</summary>
    private const int BatchCells = 64;

    private readonly Stopwatch _clock = Stopwatch.StartNew();

    /// <summary>The plan of the sweep.</summary>
    public ScenarioPlan Plan => field ??= new ScenarioPlan(run.Campaign, run.Manifest.BlockPaths);

    public SimulationStore Store { get; } = UserCache.OpenSimulations().OrMemory();

    /// <summary>The cells of which the store has some paths. A run that is being resumed does not look for them.
    /// </summary>
    public long[] StoredCells => field ??= run.Count == 0 ? SweepReuse.FindStored(Plan, Store) : [];

    public long DisputedCells => run.Manifest.DisputedCells;

    public async Task<bool> RunAsync(CancellationToken stop)
    {
        run.Work.Begin(WorkMeter.Sweep);
        if (earlier is not null)
        {
            // A run may come from anyone, so its paths stay out of the user's cache.
            PathTable.CreateIfSmall(earlier)?.CopyTo(run.KeepValues(SimulationStore.None), stop);
        }

        var paths = PathTable.CreateIfSmall(run);
        var store = run.KeepValues(Store);
        var served = await Task.Run(() => AddStoredCells(paths, stop), stop);
        ICellSource cells = SingleThreadCellSource.IsSuitable(run.Campaign, run.Grid.Count - served)
            ? new SingleThreadCellSource(paths, run.Work) { Store = store.Shared }
            : new EmbeddedCellSource(run, workers, paths) { Store = store };
        await cells.RunAsync(Plan, run.Read(), run.Add, progress, stop);
        return run.Count == run.Grid.Count;
    }

    public void RecordEnd() =>
        run.End(run.Count == run.Grid.Count ? "completed" : "interrupted", _clock.Elapsed.TotalSeconds);

    public void RecordInterruption() => run.End("interrupted", _clock.Elapsed.TotalSeconds);

    /// <summary>Adds the results of the cells that need no simulation, and returns their number.</summary>
    private long AddStoredCells(PathTable? paths, CancellationToken stop)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = workers, CancellationToken = stop };
        var served = 0L;
        var failed = 0L;
        foreach (var batch in StoredCells.Chunk(BatchCells))
        {
            var results = new CellResult?[batch.Length];
            void Evaluate(int index) => results[index] = SweepReuse.Evaluate(Plan, batch[index], Store, paths, stop);
            Parallel.For(0, batch.Length, options, Evaluate);

            CellResult[] complete = [.. results.OfType<CellResult>()];
            run.Add(complete);
            served += complete.Length;
            failed += complete.Count(result => result.Error is not null);
            progress(new RunProgress(run.Grid.Count, served, failed, PathTicks: 0));
        }

        return served;
    }
}
