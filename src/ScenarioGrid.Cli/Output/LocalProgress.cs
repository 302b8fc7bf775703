using System.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Runs;
using static System.FormattableString;

namespace ScenarioGrid.Cli.Output;

/// <summary>Shows the progress and the preliminary figures of a local run.</summary>
/// <param name="terminal">The output.</param>
/// <param name="run">The run, before this attempt has added a result.</param>
internal sealed class LocalProgress(Terminal terminal, RunFolder run)
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly PreliminaryPrinter _preliminary = new(terminal, run);
    private readonly long _initialCells = run.Count;
    private readonly Lock _lock = new();
    private RunProgress _shown;
    private string _phase = WorkMeter.Sweep;
    private double _completedCells;

    private bool IsSweepShown => _shown.Cells > 0 && _shown.Done == _shown.Cells;

    /// <summary>Shows the latest progress.</summary>
    public void Show(RunProgress progress)
    {
        lock (_lock)
        {
            _preliminary.PrintNew();
            if (!IsSweepShown)
            {
                ShowSweep(progress);
            }

            _shown = progress with { PathTicks = Math.Max(progress.PathTicks, _shown.PathTicks) };
            ShowPhase(_phase);
        }
    }

    /// <summary>Shows the current phase again, with the time that is now left. Any thread may call this.</summary>
    public void Refresh()
    {
        lock (_lock)
        {
            ShowPhase(_phase);
        }
    }

    /// <summary>Shows the phase that has begun. Any thread may call this.</summary>
    public void ShowPhase(string phase)
    {
        lock (_lock)
        {
            _phase = phase;
            if (IsSweepShown && phase != WorkMeter.Sweep)
            {
                terminal.ShowProgress(ProgressUpdate.ForStep(phase, _shown.PathTicks, run.Work.GetOutlook()));
            }
        }
    }

    private void ShowSweep(RunProgress progress)
    {
        // The share of a cell in progress is an estimate, and the bar must not move back.
        _completedCells = Math.Max(_completedCells, progress.Done + progress.PartialCells);
        var share = ProgressUpdate.GetShare(_completedCells, progress.Done, progress.Cells);
        var seconds = Math.Max(_clock.Elapsed.TotalSeconds, 1e-3);
        var secondsLeft = (progress.Cells - _completedCells) * seconds / (_completedCells - _initialCells);
        var eta = progress.Done > _initialCells && secondsLeft > 0
            ? $"  sweep ends in {Terminal.FormatDuration(secondsLeft)}"
            : "";
        var failed = progress.Failed > 0 ? Invariant($"  failed {progress.Failed}") : "";
        var rate = Terminal.FormatCount(progress.PathTicks / seconds / run.Campaign.Ticks);
        var text = Invariant(
            $"configurations {progress.Done}/{progress.Cells}: {share:0 %}  {rate} paths/s{eta}{failed}");
        terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Simulate, text, progress.Done, progress.Cells)
        {
            Fraction = share,
            IsLoggedByDefault = share >= 0.1,
        });
    }
}
