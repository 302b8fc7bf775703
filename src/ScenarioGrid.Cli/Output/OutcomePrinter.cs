using System.Globalization;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the results of a run: verdict, limits, Pareto frontier and recommendation.</summary>
internal static class OutcomePrinter
{
    private const int MaxFrontierRows = 15;
    private const int MaxFailedCells = 5;
    private const int MaxMeasureTables = 3;

    /// <summary>Prints the results as tables, or in the format json, jsonl or csv.</summary>
    public static void Print(RunOutcome outcome, string output, Terminal terminal)
    {
        switch (output)
        {
            case "json" or "csv":
                OutputFile.Write("-", stream => ReportFormats.Find(output).Write(outcome, stream));
                break;
            case "jsonl":
                var data = new ReportData(outcome);
                foreach (var cell in data.Cells)
                {
                    Terminal.WriteLine(JsonLine(data, cell));
                }

                break;
            default:
                PrintTables(outcome, terminal);
                break;
        }
    }

    /// <summary>Formats a value with its unit.</summary>
    public static string FormatValue(double value, UnitInfo? unit) => DisplayUnit.Format(value, unit);

    /// <summary>Formats a verdict with a symbol and a colour.</summary>
    public static StyledText FormatVerdict(Verdict verdict) => verdict switch
    {
        Verdict.Pass => StyledText.Green("✓ pass"),
        Verdict.Fail => StyledText.Red("✗ FAIL"),
        _ => StyledText.Yellow("? undecided"),
    };

    private static void PrintTables(RunOutcome outcome, Terminal terminal)
    {
        var campaign = outcome.Campaign;
        var frontier = outcome.Frontier;
        terminal.WriteParagraph(StyledText.Bold(outcome.Provenance.Run) + string.Create(CultureInfo.InvariantCulture,
            $"  {frontier.Cells.Count}/{outcome.Grid.Count} cells  {campaign.PathsText} paths  seed {campaign.Seed}  "
            + $"sha256 {outcome.Provenance.ResultHash[..16]}"));
        var data = new ReportData(outcome);
        Terminal.WriteLine();
        terminal.WriteParagraph(StyledText.Bold(VerdictText.GetHeadline(data)));
        foreach (var sentence in FeedbackText.GetSentences(data))
        {
            terminal.WriteParagraph(sentence);
        }

        foreach (var cell in data.CellsWithLimitTables)
        {
            PrintLimits(data, cell, terminal);
        }

        foreach (var table in PassiveBorrowerText.GetTables(data))
        {
            terminal.WriteTable(table);
        }

        if (frontier.Recommendation is { } chosen)
        {
            PrintFrontier(outcome, chosen, terminal);
            PrintRecommendation(data, chosen, terminal);
        }
        else
        {
            PrintMeasures(outcome, terminal);
        }

        PrintFailed(outcome.Provenance.Run, outcome.Grid, frontier.Failed.Take(MaxFailedCells), terminal);
        PrintOmittedCount("Failed cells", frontier.Failed.Count - MaxFailedCells);
    }

    /// <summary>Prints the error and the settings of each failed cell, and the command that replays it.</summary>
    public static void PrintFailed(string run, CellGrid grid, IEnumerable<CellResult> cells, Terminal terminal)
    {
        foreach (var failed in cells)
        {
            terminal.WriteParagraph(StyledText.Red($"cell {failed.Cell} failed: ") + failed.Error!);
            Terminal.WriteLine($"  {FormatSettings(grid, grid.Settings(failed.Cell))}; replay: "
                + $"scenariogrid trace {run} --cell {failed.Cell}");
        }
    }

    /// <summary>Formats the settings of a cell: "twap.window = 30m, vaults.liquidationThreshold = 83 %".</summary>
    public static string FormatSettings(CellGrid grid, double[] settings) => grid.Axes.Count == 0
        ? "nothing is swept"
        : string.Join(", ", grid.Axes.Select((a, i) => $"{a.Name} = {a.FormatValue(settings[i])}"));

    private static void PrintLimits(ReportData data, EvaluatedCell cell, Terminal terminal)
    {
        var outcome = data.Outcome;
        if (cell.Limits.Length == 0)
        {
            return;
        }

        Terminal.WriteLine();
        var result = outcome.Results.First(r => r.Cell == cell.Index);
        var rows = outcome.Campaign.Limits.Select((limit, i) =>
        {
            var estimate = GetEstimate(outcome.Campaign, result, limit.Measure, limit.Statistic);
            var unit = outcome.Campaign.GetUnit(limit.Measure, limit.Statistic);
            var interval = (estimate.HasData ? ReportData.FormatInterval(estimate, unit) : "")
                + ReportData.DescribePathCount(estimate, result)
                + data.DescribeEffectiveSampleSize(limit.Statistic, estimate);
            return (IReadOnlyList<StyledText>)
                [limit.Text, FormatValue(estimate.Value, unit), interval, FormatVerdict(cell.Limits[i].Verdict)];
        }).ToList();
        var role = data.Recommendation is { Passes: true } ? "recommended cell" : "closest to passing";
        var name = data.Recommendation?.Cell.Index == cell.Index ? role : cell.Title;
        terminal.WriteTable([$"LIMIT ({name})", "VALUE", "95 % INTERVAL", "VERDICT"], rows);
    }

    private static void PrintFrontier(RunOutcome outcome, Recommendation chosen, Terminal terminal)
    {
        var frontier = outcome.Frontier;
        var members = frontier.Cells.Where((_, i) => frontier.IsOnFrontier[i]).ToList();

        // The recommended cell is always shown, even if a cell that violates a limit dominates it.
        var others = members.Where(m => m.Index != chosen.Cell.Index).ToList();
        var shown = others.Take(MaxFrontierRows - 1).Append(chosen.Cell).OrderBy(m => m.Index).ToList();
        var hidden = others.Count - (MaxFrontierRows - 1);
        Terminal.WriteLine();
        var scope = outcome.Campaign.Limits.Count > 0 ? " (base case, ignoring limits)" : " (base case)";
        var role = chosen.Passes ? "the recommended cell" : "the cell closest to passing";
        var legend = others.Count == members.Count ? $"{role}, which is not one of them" : role;
        terminal.WriteParagraph("Pareto frontier" + scope
            + $": {members.Count} of {frontier.Cells.Count} cells"
            + (hidden > 0 ? $", {hidden} of them not shown" : "")
            + $". ◆ marks {legend}.");
        var isNamed = shown.Exists(m => m.Name is not null);
        var headings = new List<string> { "", "CELL" };
        headings.AddRange(isNamed ? ["NAME"] : []);
        headings.AddRange(outcome.Grid.Axes.Select(a => a.Name));
        headings.AddRange(outcome.Campaign.Objectives.Select(o => o.Text(outcome.Campaign)));
        var rows = shown.Select(m => (IReadOnlyList<StyledText>)
        [
            m.Index == chosen.Cell.Index ? StyledText.Green("◆") : " ",
            m.Index.ToString(CultureInfo.InvariantCulture),
            .. isNamed ? [m.Name ?? ""] : Array.Empty<string>(),
            .. outcome.Grid.Axes.Select((a, i) => a.FormatValue(m.Settings[i])),
            .. outcome.Campaign.Objectives.Select((o, i) =>
                FormatValue(m.Objectives[i].Value, outcome.Campaign.GetUnit(o.Measure, o.Statistic))),
        ]);
        terminal.WriteTable(headings, rows, keyColumns: 2);
    }

    private static void PrintRecommendation(ReportData data, Recommendation chosen, Terminal terminal)
    {
        var outcome = data.Outcome;
        var settings = FormatSettings(outcome.Grid, chosen.Cell.Settings);
        Terminal.WriteLine();
        var heading = (chosen.Passes, HasUndecided: data.Assessment.Counts.Undecided > 0) switch
        {
            (Passes: true, _) => StyledText.Bold($"Recommended: {chosen.Cell.Title}"),
            (_, HasUndecided: true) => StyledText.Yellow($"Undecided; closest to passing: {chosen.Cell.Title}"),
            _ => StyledText.Red($"No cell meets every limit; closest: {chosen.Cell.Title}"),
        };
        terminal.WriteParagraph(heading + $" ({settings})");
    }

    private static void PrintMeasures(RunOutcome outcome, Terminal terminal)
    {
        foreach (var result in outcome.Results.Where(r => r.Error is null).Take(MaxMeasureTables))
        {
            Terminal.WriteLine();
            Terminal.WriteLine($"cell {result.Cell}");
            var campaign = outcome.Campaign;
            IEnumerable<string> FormatStatistics(int measure) => campaign.Statistics.Select(statistic =>
                FormatValue(
                    GetEstimate(campaign, result, measure, statistic).Value, campaign.GetUnit(measure, statistic)));

            var rows = campaign.Measures.Select((m, i) => (IReadOnlyList<StyledText>)[m.Name, .. FormatStatistics(i)]);
            terminal.WriteTable(["MEASURE", .. campaign.Statistics], rows);
        }

        PrintOmittedCount("Cells", outcome.Frontier.Cells.Count - MaxMeasureTables);
    }

    private static void PrintOmittedCount(string what, int count)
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

            json.WriteBoolean("passes", cell.Passes);
            json.WriteNumber("stressCases", cell.StressCases.Count);
            var failedCases = cell.StressCases.Where(stressCase => !stressCase.IsAccepted);
            json.WriteStrings("failsIn", failedCases.Select(stressCase => stressCase.Name));
            json.WriteBoolean("onFrontier", data.IsOnFrontier(cell.Index));
            json.WriteString("runStatus", data.Assessment.Status.ToCode());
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
