using System.Globalization;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the results of a run, as its summary or in a format for programs.</summary>
internal static class OutcomePrinter
{
    private const int MaxFailedCells = 5;
    private const int MaxMeasureTables = 3;

    /// <summary>Prints the summary, or the results in the format json, jsonl or csv.</summary>
    public static void Print(RunOutcome outcome, string? runFolder, string output, Terminal terminal)
    {
        var data = new ReportData(outcome);
        switch (output)
        {
            case "json" or "csv":
                OutputFile.StandardOutput.Write(stream => ReportFormats.Find(output).Write(data, stream));
                break;
            case "jsonl":
                foreach (var cell in outcome.AllResults.Select(data.Evaluate).OfType<EvaluatedCell>())
                {
                    Terminal.WriteLine(JsonLine(data, cell));
                }

                break;
            default:
                terminal.WriteLines(Describe(outcome, runFolder).LayOutSummary());
                break;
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

    /// <summary>Prints the whole summary, its evidence and the errors of cells.</summary>
    /// <param name="outcome">The run.</param>
    /// <param name="runFolder">The path of the run folder for use in commands, or null.</param>
    /// <param name="terminal">The output.</param>
    public static void PrintDetails(RunOutcome outcome, string? runFolder, Terminal terminal)
    {
        terminal.WriteLines(Describe(outcome, runFolder).LayOutDetails(terminal.Width));
        if (outcome.Campaign.Objectives.Count == 0)
        {
            PrintMeasures(outcome, terminal);
        }

        var failed = outcome.Frontier.Failed;
        PrintFailed(outcome.Provenance.Run, outcome.Grid, failed.Take(MaxFailedCells), terminal);
        PrintOmittedCount("Failed configurations", outcome.Assessment.Counts.Errors - MaxFailedCells);
    }

    /// <summary>Prints the error and the settings of each failed cell, and the command that replays it.</summary>
    private static void PrintFailed(string run, CellGrid grid, IEnumerable<CellResult> cells, Terminal terminal)
    {
        foreach (var failed in cells)
        {
            terminal.WriteParagraph(StyledText.Red($"configuration {failed.Cell} failed: ") + failed.Error!);
            Terminal.WriteLine($"  {FormatSettings(grid, grid.Settings(failed.Cell))}; replay: "
                + $"scenariogrid trace {run} --cell {failed.Cell}");
        }
    }

    /// <summary>Formats the settings of a cell: "twap.window = 30m, vaults.liquidationThreshold = 83 %".</summary>
    public static string FormatSettings(CellGrid grid, double[] settings) => grid.Axes.Count == 0
        ? "nothing is swept"
        : string.Join(", ", grid.Axes.Select((a, i) => $"{a.Name} = {a.FormatValue(settings[i])}"));

    private static TerminalSummary Describe(RunOutcome outcome, string? runFolder) =>
        new(new ReportData(outcome) { RunFolder = runFolder });

    private static void PrintMeasures(RunOutcome outcome, Terminal terminal)
    {
        var reported = outcome.Frontier.FindReported(outcome.Campaign.Current)?.Index;
        var reportedFirst = outcome.Results.Where(r => r.Error is null).OrderBy(r => r.Cell != reported);
        foreach (var result in reportedFirst.Take(MaxMeasureTables).OrderBy(r => r.Cell))
        {
            Terminal.WriteLine();
            Terminal.WriteLine($"configuration {result.Cell}");
            var campaign = outcome.Campaign;
            IEnumerable<string> FormatStatistics(int measure) => campaign.Statistics.Select(statistic =>
                Figures.Format(
                    GetEstimate(campaign, result, measure, statistic).Value, campaign.GetUnit(measure, statistic),
                    Figures.GetLimits(campaign, measure, statistic)));

            var rows = campaign.Measures.Select((m, i) => (IReadOnlyList<TextValue>)[m.Name, .. FormatStatistics(i)]);
            terminal.WriteTable(["MEASURE", .. campaign.Statistics], rows);
        }

        var counts = outcome.Assessment.Counts;
        PrintOmittedCount("Configurations", counts.Done - counts.Errors - MaxMeasureTables);
    }

    private static void PrintOmittedCount(string what, long count)
    {
        if (count > 0)
        {
            Terminal.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"{what} not shown: {count:N0}; use --output csv to list all."));
        }
    }

    private static Estimate GetEstimate(Campaign campaign, CellResult result, int measure, string statistic) =>
        result.At(measure, campaign.Statistics.ToList().IndexOf(statistic), campaign.Statistics.Count);

    private static string JsonLine(ReportData data, EvaluatedCell cell)
    {
        var outcome = data.Outcome;
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream))
        {
            json.WriteStartObject();
            json.WriteNumber("cell", cell.Index);
            if (cell.Name is { } name)
            {
                json.WriteString("name", name);
            }

            for (var a = 0; a < cell.Settings.Length; a++)
            {
                if (cell.Settings[a] is Quantity.None)
                {
                    json.WriteString(outcome.Grid.Axes[a].Name, Quantity.NoneText);
                }
                else
                {
                    json.WriteNumber(outcome.Grid.Axes[a].Name, cell.Settings[a]);
                }
            }

            for (var o = 0; o < cell.Objectives.Length; o++)
            {
                WriteNumber(json, outcome.Frontier.Objectives[o].Measure, cell.Objectives[o].Value);
                WriteNumber(json, outcome.Frontier.Objectives[o].Measure + "_ciLo", cell.Objectives[o].Low);
                WriteNumber(json, outcome.Frontier.Objectives[o].Measure + "_ciHi", cell.Objectives[o].High);
            }

            var verdict = data.GetVerdict(cell);
            json.WriteString("verdict", verdict.Status.ToCode());
            json.WriteString("reason", verdict.Reason.ToCode());
            json.WriteNumber("stressCases", cell.StressCases.Count);
            var isFinal = data.Assessment.ProvisionalReason is null;
            var failedCases = cell.StressCases.Where(result => isFinal ? !result.IsAccepted : result.Fails);
            json.WriteStrings("failsIn", failedCases.Select(stressCase => stressCase.Name));
            json.WriteBoolean("stoppedEarly", cell.IsStopped);
            json.WritePropertyName("onFrontier");
            JsonSerializer.Serialize(json, data.IsOnFrontier(cell.Index));
            json.WriteString("runStatus", data.Assessment.Status.ToCode());
            json.WriteString("runReason", data.Assessment.Reason.ToCode());
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(stream.ToArray());
    }

    private static void WriteNumber(Utf8JsonWriter json, string name, double value)
    {
        if (double.IsFinite(value))
        {
            json.WriteNumber(name, value);
        }
        else
        {
            json.WriteNull(name);
        }
    }
}
