using System.Runtime;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>A timed run of a few cells of a campaign on their first paths.</summary>
/// <remarks>It measures the CPU time of the process, which other programs on a busy machine do not lengthen.</remarks>
internal sealed class PilotRun
{
    private const int MaxCells = 24;

    /// <summary>The bounds on the duration of the warm-up and of the pilot run, in CPU seconds.</summary>
    private const double MaxWarmUpSeconds = 8;
    private const double MinSeconds = 2;
    private const double MaxSeconds = 20;

    /// <summary>The share of the time of an exhaustive sweep that the pilot run may take.</summary>
    private const double ShareOfSweep = 0.05;

    /// <summary>The CPU seconds for which the JIT compiler must be almost idle to end the warm-up.</summary>
    private const double QuietSeconds = 0.3;
    private const int MaxQuietMethods = 5;

    /// <summary>Steps of the golden ratio spread any number of cells evenly over a sweep.</summary>
    private const double GoldenStep = 0.6180339887498949;

    private readonly Campaign _campaign;
    private readonly ScenarioPlan _plan;
    private readonly Instance[] _instances;
    private readonly List<CellResult> _results = [];
    private long _chunk = 1;

    /// <summary>Warms up the code of a campaign and runs the cells.</summary>
    public PilotRun(Campaign campaign)
    {
        _campaign = campaign;
        var paths = Racing.GetFirstPaths(campaign);
        _plan = new ScenarioPlan(campaign with { Paths = paths, Current = null });
        _instances = ScenarioFactory.CreateInstances(_plan);
        var (seconds, pathTicks) = WarmUp();
        RunCells();
        CompilationSeconds = Math.Max(0, seconds - pathTicks * Rate);
    }

    /// <summary>The results of the cells that were finished in time. There may be none.</summary>
    public IReadOnlyList<CellResult> Results => _results;

    /// <summary>The CPU seconds that compiling and running unoptimised code add to a run.</summary>
    public double CompilationSeconds { get; }

    /// <summary>The mean CPU seconds for one tick of one path.</summary>
    public double Rate { get; private set; }

    private static double CpuSeconds => Environment.CpuUsage.TotalTime.TotalSeconds;

    /// <summary>The work of an exhaustive sweep.</summary>
    private double SweepPathTicks =>
        (double)_plan.Cells.Count * _campaign.Paths * _campaign.Ticks * (1 + _campaign.StressCases.All.Count);

    /// <summary>Simulates a little. Chunks start small, because a tick of a large book or rule can take long.</summary>
    private void Advance(CellRunner runner)
    {
        var start = CpuSeconds;
        runner.Advance(_chunk);
        var isQuick = CpuSeconds - start < QuietSeconds;
        _chunk = isQuick ? Math.Clamp(CellRunner.GetTimeSliceSize(_plan) / 64, 1, 2 * _chunk) : _chunk;
    }

    private long SelectCell(int position) => (long)((0.5 + position * GoldenStep) % 1 * _plan.Cells.Count);

    /// <summary>Simulates until the JIT compiler has optimised the code. Returns the CPU time and the work.</summary>
    /// <remarks>It does no more work than the sweep, because a small campaign runs on code that is still cold.
    /// </remarks>
    private (double Seconds, long PathTicks) WarmUp()
    {
        var start = CpuSeconds;
        var runner = new CellRunner(_plan, _instances, []);
        var pathTicks = 0L;
        var pathTicksUntilQuiet = 0L;
        var quietSince = start;
        var methods = JitInfo.GetCompiledMethodCount();
        while (CpuSeconds - quietSince < QuietSeconds && CpuSeconds - start < MaxWarmUpSeconds
            && pathTicks < SweepPathTicks)
        {
            if (runner.IsDone)
            {
                pathTicks += runner.PathTicks;
                runner = new CellRunner(_plan, _instances, [SelectCell(0)]);
            }

            Advance(runner);
            if (JitInfo.GetCompiledMethodCount() > methods + MaxQuietMethods)
            {
                methods = JitInfo.GetCompiledMethodCount();
                quietSince = CpuSeconds;
                pathTicksUntilQuiet = pathTicks + runner.PathTicks;
            }
        }

        return (quietSince - start, pathTicksUntilQuiet);
    }

    private void RunCells()
    {
        var start = CpuSeconds;
        var pathTicks = 0L;
        foreach (var cell in Enumerable.Range(0, MaxCells).Select(SelectCell).Distinct())
        {
            var runner = new CellRunner(_plan, _instances, [cell]);
            while (!runner.IsDone && CpuSeconds - start < MaxSeconds)
            {
                Advance(runner);
            }

            pathTicks += runner.PathTicks;
            Rate = (CpuSeconds - start) / Math.Max(1, pathTicks);
            _results.AddRange(runner.TakeResults());
            if (CpuSeconds - start >= Math.Clamp(ShareOfSweep * Rate * SweepPathTicks, MinSeconds, MaxSeconds))
            {
                return;
            }
        }
    }
}
