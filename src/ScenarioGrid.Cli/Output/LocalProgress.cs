using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Cli.Output;

/// <summary>Shows the progress of a local run.</summary>
/// <param name="terminal">The output.</param>
/// <param name="initialCells">The number of cells that were complete before this run started.</param>
/// <param name="ticks">The number of ticks per path.</param>
internal sealed class LocalProgress(Terminal terminal, long initialCells, int ticks)
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();

    /// <summary>Shows the latest progress.</summary>
    public void Show(RunProgress progress)
    {
        var seconds = _clock.Elapsed.TotalSeconds;
        var share = progress.Cells == 0 ? 1 : (double)progress.Done / progress.Cells;
        var text = $"cells {FormatProgress(progress, share, seconds)}";
        terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Simulate, text, progress.Done, progress.Cells)
        {
            IsLoggedByDefault = share >= 0.1,
        });
        if (progress.Done == progress.Cells)
        {
            terminal.ShowProgress(ProgressUpdate.Deciding);
        }
    }

    private string FormatProgress(RunProgress progress, double share, double seconds)
    {
        var computed = progress.Done - initialCells;
        var secondsLeft = computed > 0 ? (progress.Cells - progress.Done) * seconds / computed : double.NaN;
        var eta = double.IsNaN(secondsLeft) ? "" : $"  ETA {Terminal.FormatDuration(secondsLeft)}";
        var failed = progress.Failed > 0
            ? string.Create(CultureInfo.InvariantCulture, $"  failed {progress.Failed}")
            : "";
        var rate = Terminal.FormatCount(progress.PathTicks / (double)ticks / Math.Max(seconds, 1e-3));
        return string.Create(CultureInfo.InvariantCulture,
            $"{progress.Done}/{progress.Cells}: {share:0 %}  {rate} paths/s{eta}{failed}");
    }
}
