using System.Diagnostics;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Sweeps;

/// <summary>A sweep in this process: on an embedded silo, or on one thread if it is small.</summary>
/// <param name="run">The run.</param>
/// <param name="workers">The number of compute threads.</param>
/// <param name="progress">Receives the progress a few times per second.</param>
/// <param name="earlier">A run of the same campaign whose paths are reused, or null.</param>
internal sealed class LocalSweep(RunFolder run, int workers, Action<RunProgress> progress, RunFolder? earlier = null)
    : ISweep
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();

    /// <summary>The plan of the sweep.</summary>
    public ScenarioPlan Plan => field ??= new ScenarioPlan(run.Campaign, run.Manifest.BlockPaths);

    /// <summary>The paths that the user's runs have simulated.</summary>
    public SimulationStore Store { get; } = UserCache.OpenSimulations();

    public long DisputedCells => run.Manifest.DisputedCells;

    public async Task<bool> RunAsync(CancellationToken stop)
    {
        run.Work.Begin(WorkMeter.Sweep);
        var paths = new PathTable(run, earlier);
        ICellSource cells = SingleThreadCellSource.IsSuitable(run.Campaign, run.Grid.Count)
            ? new SingleThreadCellSource(paths, run.Work) { Store = Store }
            : new EmbeddedCellSource(run, workers, paths) { Store = Store.WithRun(run.FullPath) };
        await cells.RunAsync(Plan, run.Read(), run.Add, progress, stop);
        return run.Count == run.Grid.Count;
    }

    public void RecordEnd() =>
        run.End(run.Count == run.Grid.Count ? "completed" : "interrupted", _clock.Elapsed.TotalSeconds);

    public void RecordInterruption() => run.End("interrupted", _clock.Elapsed.TotalSeconds);
}
