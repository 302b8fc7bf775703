using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Output;

/// <summary>The final steps of a local or remote run: writing the report and printing the results.</summary>
internal static class RunCompletion
{
    /// <summary>The environment variable whose value 0 leaves the stress map out.</summary>
    public const string MapVariable = "SCENARIOGRID_MAP";

    /// <summary>Gathers the evidence for a run that has all its results, and writes its report.</summary>
    /// <returns>The outcome, or null for a large run, which gets no report.</returns>
    public static async Task<RunOutcome?> WriteAsync(RunFolder folder, int workers, CancellationToken stop)
    {
        await DecideAsync(folder, workers, stop);
        if (folder.IsLarge)
        {
            return null;
        }

        folder.Work.Begin(WorkMeter.Report);

        // Only the analysis may be abandoned, because nothing may be written after the folder is unlocked.
        var disputed = folder.Manifest.DisputedCells;
        var outcome = await RunCancellableAsync(() => StoredRun.AnalyseCompleted(folder, disputed), stop);
        RunWriter.Write(folder, outcome);
        return outcome;
    }

    /// <summary>Gathers and stores the evidence for the decision of a run, unless it is stored already.</summary>
    public static async Task DecideAsync(RunFolder folder, int workers, CancellationToken stop)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = workers, CancellationToken = stop };
        await RunCancellableAsync(() => StoredDecision.GetOrCompute(folder, folder.ResultHash, options), stop);
    }

    /// <summary>Prints the results of a run.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="outcome">The outcome, or null to compute it from the folder.</param>
    /// <param name="output">The output format.</param>
    /// <param name="terminal">The output.</param>
    /// <param name="stop">Cancels the operation.</param>
    /// <returns>The exit code for the verdict of the run.</returns>
    public static async Task<int> ShowAsync(
        RunFolder folder, RunOutcome? outcome, string output, Terminal terminal, CancellationToken stop)
    {
        if (folder.IsLarge)
        {
            return await ShowLargeRunAsync(folder, output, terminal, stop);
        }

        outcome ??= await RunCancellableAsync(() => StoredRun.Analyse(folder, withSeries: false), stop);
        OutcomePrinter.Print(outcome, GetShortPath(folder), output, terminal);
        return ExitCode.FromStatus(outcome.Assessment.Status);
    }

    /// <summary>Prints the results of a run that has just ended. A reader's verdict is followed by the map.</summary>
    /// <inheritdoc cref="ShowAsync"/>
    public static async Task<int> ShowNewAsync(
        RunFolder folder, RunOutcome? outcome, int workers, string output, Terminal terminal, CancellationToken stop)
    {
        if (outcome is null || !OutcomePrinter.IsForReaders(output))
        {
            return await ShowAsync(folder, outcome, output, terminal, stop);
        }

        var path = GetShortPath(folder);
        terminal.WriteLines(OutcomePrinter.LayOut(outcome, path, terminal).LayOutHead());
        var mapping = AddMapAsync(folder, outcome, workers, terminal.WriteMessage, stop);
        var mapped = terminal.ShowWhile("drawing the stress map", () => mapping.GetAwaiter().GetResult());
        terminal.WriteLines(OutcomePrinter.LayOut(mapped, path, terminal).LayOutBody());
        return ExitCode.FromStatus(outcome.Assessment.Status);
    }

    /// <summary>Computes the stress map of a completed run, and writes the report and the post again with it.</summary>
    /// <returns>The outcome with its map. An interruption or a fault only leaves it out, because the verdict stands.
    /// </returns>
    public static async Task<RunOutcome> AddMapAsync(
        RunFolder folder, RunOutcome outcome, int workers, Action<string> warn, CancellationToken stop)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = workers, CancellationToken = stop };
        try
        {
            if (outcome.Map is null && Environment.GetEnvironmentVariable(MapVariable) != "0"
                && await Task.Run(() => StoredMap.ComputeAsync(folder, outcome, options), stop) is { } map)
            {
                var mapped = outcome with { Map = map };
                RunWriter.WriteForReaders(folder, mapped);
                StoredMap.Save(folder, mapped);
                return mapped;
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The report without a map is already written.
        }
        catch (Exception e) when (e is not (IOException or UnauthorizedAccessException))
        {
            warn($"the stress map could not be computed, which does not affect the verdict: {e.Message}");
        }

        return outcome;
    }

    /// <summary>Prints the locations of the report and the forum post, or how to export a large run.</summary>
    public static void PrintNextSteps(RunFolder folder, string message, Terminal terminal)
    {
        terminal.WriteMessage(folder.IsLarge
            ? $"{message}; folder: {folder.FullPath}"
            : $"{message}; report: {Path.Combine(GetShortPath(folder), "report.html")}");
        terminal.WriteMessage(folder.IsLarge
            ? $"next: {ShellCommand.Format(["export", GetShortPath(folder)])} --out cells.csv"
            : $"forum post: {Path.Combine(GetShortPath(folder), "summary.md")}");
    }

    /// <summary>Returns the command that resumes a run, wherever its folder is and with its plug-ins.</summary>
    public static string FormatResumeCommand(RunFolder folder)
    {
        var plugins = Plugin.FindAll(folder.Campaign.Catalog).SelectMany(p => new[] { "--plugin", p.FullPath });
        return ShellCommand.Format(["resume", GetShortPath(folder), .. plugins]);
    }

    /// <summary>Returns the path of a run, relative to the working directory if the run lies within it.</summary>
    public static string GetShortPath(RunFolder folder)
    {
        var relative = Path.GetRelativePath(Environment.CurrentDirectory, folder.FullPath);
        var isWithin = !relative.StartsWith('.') && Path.GetDirectoryName(relative) is { Length: > 0 };
        return isWithin ? relative : folder.FullPath;
    }

    /// <summary>Summarises a large run and prints the summary.</summary>
    private static async Task<int> ShowLargeRunAsync(
        RunFolder folder, string output, Terminal terminal, CancellationToken stop)
    {
        var summary = await RunCancellableAsync(() => LargeRunSummary.Compute(folder), stop);
        folder.CheckHash(summary.ResultHash);
        LargeRunPrinter.Print(folder, summary, output, terminal);
        return ExitCode.FromStatus(summary.Assessment.Status);
    }

    /// <summary>Runs a long computation that cannot be cancelled, and stops waiting for it on cancellation.</summary>
    /// <remarks>An abandoned computation ends with the process.</remarks>
    public static Task<T> RunCancellableAsync<T>(Func<T> compute, CancellationToken stop) =>
        Task.Run(compute, stop).WaitAsync(stop);
}
