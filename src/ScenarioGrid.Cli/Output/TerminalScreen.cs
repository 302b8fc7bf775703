using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>The display of a run in the terminal.</summary>
/// <param name="terminal">The output.</param>
/// <param name="format">The output format.</param>
internal sealed class TerminalScreen(Terminal terminal, string format) : IRunScreen
{
    public bool NeedsMap => OutcomePrinter.IsForReaders(format);

    public Task ShowVerdictAsync(RunFolder run, CancellationToken stop)
    {
        terminal.HideProgress();
        var record = run.ToRecord();
        record.Warn = Warn;
        return OutcomePrinter.PrintAsync(record, format, terminal, stop);
    }

    public Task WaitForMapAsync(Task mapping)
    {
        terminal.ShowWhile("drawing the stress map", () => Task.WaitAny(mapping));
        return mapping;
    }

    public void Warn(string message) => terminal.WriteMessage(message);
}
