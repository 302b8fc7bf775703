using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>The display of a run in the terminal.</summary>
/// <param name="terminal">The output.</param>
/// <param name="format">The output format.</param>
internal sealed class TerminalScreen(Terminal terminal, string format) : IRunScreen
{
    public bool NeedsMap => OutcomePrinter.IsForReaders(format);

    public async Task ShowVerdictAsync(RunFolder run, RunOutcome? outcome, CancellationToken stop)
    {
        terminal.HideProgress();
        if (outcome is null)
        {
            await ShowStoredAsync(run, stop);
        }
        else
        {
            OutcomePrinter.Print(outcome, RunHints.GetShortPath(run), format, terminal);
        }
    }

    public Task ShowDetailsAsync(RunFolder run, Task<RunOutcome> mapping)
    {
        terminal.ShowWhile("drawing the stress map", () => mapping.GetAwaiter().GetResult());
        return Task.CompletedTask;
    }

    public void Warn(string message) => terminal.WriteMessage(message);

    /// <summary>Prints the results that a run's folder contains.</summary>
    public async Task ShowStoredAsync(RunFolder run, CancellationToken stop)
    {
        var outcome = await Cancellable.RunAsync(() => StoredRun.Analyse(run), stop);
        OutcomePrinter.Print(outcome, RunHints.GetShortPath(run), format, terminal);
    }
}
