using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the results of a run, as its summary or in a format for programs.</summary>
internal static class OutcomePrinter
{
    /// <summary>Prints the summary, or the results in the format json, jsonl or csv.</summary>
    public static async Task PrintAsync(FolderRecord run, string output, Terminal terminal, CancellationToken stop)
    {
        var views = new RunViews(run);
        switch (output)
        {
            case "json" or "csv":
                var view = await Cancellable.RunAsync(() => views.GetAsync(ReportFormats.Find(output), stop), stop);
                OutputFile.StandardOutput.Write(view.File.Write);
                NameVersion(run, terminal);
                break;
            case "jsonl":
                var (table, results) = await Cancellable.RunAsync(views.OpenTableAsync, stop);
                await foreach (var result in results.ReadAsync(stop).Where(result => result.Error is null))
                {
                    Terminal.WriteLine(table.FormatJson(result));
                }

                NameVersion(run, terminal);
                break;
            default:
                await PrintScreenAsync(run, hasDetails: false, terminal, stop);
                break;
        }
    }

    /// <summary>Prints the first screen, or the whole summary with its evidence.</summary>
    public static async Task PrintScreenAsync(
        FolderRecord run, bool hasDetails, Terminal terminal, CancellationToken stop)
    {
        var screen = await Cancellable.RunAsync(() => new RunViews(run).GetScreenAsync(hasDetails), stop);
        terminal.WriteLines(screen.LayOut(run.Id, terminal.Width, RunHints.GetPlaces(run)));
        if (DescribeOtherVersion(run) is { } version)
        {
            terminal.WriteLines([StoredScreen.CreateLabel("Version") + Prose.Capitalise(version)]);
        }
    }

    /// <summary>Says on standard error which version has computed a run, if it is not this one.</summary>
    public static void NameVersion(RunRecord run, Terminal terminal)
    {
        if (DescribeOtherVersion(run) is { } version)
        {
            terminal.WriteMessage($"{run.Id} was {version}");
        }
    }

    /// <summary>Formats a verdict with a symbol and a colour.</summary>
    public static TextValue FormatVerdict(Verdict verdict) => verdict switch
    {
        Verdict.Pass => new("✓ pass", Verdict.Pass),
        Verdict.Fail => new("✗ FAIL", Verdict.Fail),
        _ => new("? undecided", Verdict.Undecided),
    };

    /// <summary>Returns true unless a format is meant for programs.</summary>
    public static bool IsForReaders(string output) => output is not ("json" or "jsonl" or "csv");

    private static string? DescribeOtherVersion(RunRecord run) =>
        RunCompatibility.HasSameCode(run.Manifest.Engine, run.Catalog)
            ? null
            : VerdictText.DescribeVersion(run.Manifest.Engine);
}
