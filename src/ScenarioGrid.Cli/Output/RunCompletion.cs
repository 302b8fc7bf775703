using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Output;

/// <summary>What is shown and written when the results of a run are there, wherever they were computed.</summary>
public static class RunCompletion
{
    /// <summary>Writes the report of a run whose results all are there.</summary>
    /// <returns>What it came to; null for a large run, which gets no report.</returns>
    public static async Task<RunOutcome?> WriteAsync(RunFolder folder, CancellationToken stop) =>
        folder.IsLarge ? null : await PromptlyAsync(() => Pipeline.Finish(folder), stop);

    /// <summary>Prints what a run came to.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="outcome">What it came to; looked up anew when null.</param>
    /// <param name="output">Format.</param>
    /// <param name="terminal">For people.</param>
    /// <param name="stop">Stops.</param>
    /// <returns>The exit code for the verdict of the run.</returns>
    public static async Task<int> ShowAsync(
        RunFolder folder, RunOutcome? outcome, string output, Terminal terminal, CancellationToken stop)
    {
        if (folder.IsLarge)
        {
            return await ShowTallyAsync(folder, output, terminal, stop);
        }

        outcome ??= await PromptlyAsync(() => Pipeline.Outcome(folder, withSeries: false), stop);
        OutcomePrinter.Print(outcome, output, terminal);
        return ExitCode.FromStatus(new ReportData(outcome).Assessment.Status);
    }

    /// <summary>Says where the report is and what to do next.</summary>
    public static void NoteNext(RunFolder folder, string what, Terminal terminal)
    {
        terminal.Note(folder.IsLarge
            ? $"{what}; folder: {folder.FullPath}"
            : $"{what}; report: {Path.Combine(folder.FullPath, "report.html")}");
        terminal.Note($"next: scenariogrid show {folder.Id} | scenariogrid verify {folder.Id} | "
            + $"scenariogrid query {folder.Id} \"select ...\"");
    }

    /// <summary>Counts a large run and prints what it came to.</summary>
    private static async Task<int> ShowTallyAsync(
        RunFolder folder, string output, Terminal terminal, CancellationToken stop)
    {
        var tally = await PromptlyAsync(() => LargeRunSummary.Compute(folder), stop);
        folder.CheckHash(tally.ResultHash);
        TallyPrinter.Print(folder, tally, output, terminal);
        return ExitCode.FromStatus(tally.Assessment.Status);
    }

    /// <summary>Runs a long computation that knows no stop; the first Ctrl-C ends the waiting, and with the console's
    /// end the computation.</summary>
    public static Task<T> PromptlyAsync<T>(Func<T> compute, CancellationToken stop) =>
        Task.Run(compute, stop).WaitAsync(stop);
}
