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

/// <summary>Prints what a run came to: thresholds, frontier, recommendation.</summary>
public static class OutcomePrinter
{
    private const int FrontierRowsMax = 15;
    private const int FailedMax = 5;
    private const int MeasuredMax = 3;

    /// <summary>Prints for people (table) or programs (json, jsonl, csv).</summary>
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
                    Terminal.Line(JsonLine(data, cell));
                }

                break;
            default:
                PrintTables(outcome, terminal);
                break;
        }
    }

    /// <summary>An estimate in its unit.</summary>
    public static string Value(double value, UnitInfo? unit) => DisplayUnit.Text(value, unit);

    /// <summary>A verdict with a sign and a colour.</summary>
    public static string Told(Verdict verdict, Terminal terminal) => verdict switch
    {
        Verdict.Pass => terminal.Green("✓ pass"),
        Verdict.Fail => terminal.Red("✗ FAIL"),
        _ => terminal.Yellow("? undecided"),
    };

    private static void PrintTables(RunOutcome outcome, Terminal terminal)
    {
        var campaign = outcome.Campaign;
        var frontier = outcome.Frontier;
        Terminal.Line(terminal.Bold(outcome.Provenance.Run) + string.Create(CultureInfo.InvariantCulture,
            $"  {frontier.Cells.Count}/{outcome.Grid.Count} cells  {campaign.PathsText} paths  seed {campaign.Seed}  "
            + $"sha256 {outcome.Provenance.ResultHash[..16]}"));
        var data = new ReportData(outcome);
        Terminal.Line();
        Terminal.Line(VerdictText.Line(data));
        foreach (var sentence in ExecutiveSummary.Of(data).Concat(FeedbackText.Sentences(data)))
        {
            Terminal.Line(sentence);
        }

        foreach (var cell in data.CellsWithLimitTables)
        {
            PrintThresholds(data, cell, terminal);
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

        PrintFailed(outcome.Provenance.Run, outcome.Grid, frontier.Failed.Take(FailedMax), terminal);
        PrintRest("Failed cells", frontier.Failed.Count - FailedMax);
    }

    /// <summary>Cells that broke: why, with which settings, and the command that looks into one of them.</summary>
    public static void PrintFailed(string run, CellGrid grid, IEnumerable<CellResult> cells, Terminal terminal)
    {
        foreach (var failed in cells)
        {
            Terminal.Line(terminal.Red($"cell {failed.Cell} failed: ") + failed.Error);
            Terminal.Line($"  {Settings(grid, grid.Settings(failed.Cell))}; replay: "
                + $"scenariogrid trace {run} --cell {failed.Cell}");
        }
    }

    /// <summary>"twap.window = 30m, vaults.liquidationThreshold = 83 %".</summary>
    public static string Settings(CellGrid grid, double[] settings) => grid.Axes.Count == 0
        ? "nothing is swept" : string.Join(", ", grid.Axes.Select((a, i) => $"{a.Name} = {a.Label(settings[i])}"));

    private static void PrintThresholds(ReportData data, EvaluatedCell cell, Terminal terminal)
    {
        var outcome = data.Outcome;
        if (cell.Limits.Length == 0)
        {
            return;
        }

        Terminal.Line();
        var result = outcome.Results.First(r => r.Cell == cell.Index);
        var rows = outcome.Campaign.Limits.Select((t, i) =>
        {
            var estimate = EstimateOf(outcome.Campaign, result, t.Measure, t.Statistic);
            var unit = outcome.Campaign.GetUnit(t.Measure, t.Statistic);
            return (IReadOnlyList<string>)
            [
                t.Text, Value(estimate.Value, unit),
                (estimate.HasData ? ReportData.Interval(estimate, unit) : "")
                    + ReportData.Behind(estimate, result) + data.DescribeEffectiveSampleSize(t.Statistic, estimate),
                Told(cell.Limits[i].Verdict, terminal),
            ];
        }).ToList();
        var name = data.Recommendation?.Cell.Index == cell.Index ? "recommended cell" : cell.Title;
        terminal.Table([$"THRESHOLD ({name})", "VALUE", "95 % INTERVAL", "VERDICT"], rows);
    }

    private static void PrintFrontier(RunOutcome outcome, Recommendation chosen, Terminal terminal)
    {
        var frontier = outcome.Frontier;
        var members = frontier.Cells.Where((_, i) => frontier.IsOnFrontier[i]).ToList();

        // The chosen cell is shown although a cell that does not pass may beat it.
        var others = members.Where(m => m.Index != chosen.Cell.Index).ToList();
        var shown = others.Take(FrontierRowsMax - 1).Append(chosen.Cell).OrderBy(m => m.Index).ToList();
        var hidden = others.Count - (FrontierRowsMax - 1);
        Terminal.Line();
        Terminal.Line("Pareto frontier" + (outcome.Campaign.Limits.Count > 0 ? " of all, passing or not" : "")
            + $": {members.Count} of {frontier.Cells.Count} cells"
            + (hidden > 0 ? $", {hidden} of them not shown" : ""));
        var isNamed = shown.Exists(m => m.Name is not null);
        var head = new List<string> { "", "CELL" };
        head.AddRange(isNamed ? ["NAME"] : []);
        head.AddRange(outcome.Grid.Axes.Select(a => a.Name));
        head.AddRange(outcome.Campaign.Objectives.Select(o => o.Text(outcome.Campaign)));
        terminal.Table(head, shown.Select(m => (IReadOnlyList<string>)
        [
            m.Index == chosen.Cell.Index ? terminal.Green("◆") : " ",
            m.Index.ToString(CultureInfo.InvariantCulture),
            .. isNamed ? [m.Name ?? ""] : Array.Empty<string>(),
            .. outcome.Grid.Axes.Select((a, i) => a.Label(m.Settings[i])),
            .. outcome.Campaign.Objectives.Select((o, i) =>
                Value(m.Objectives[i].Value, outcome.Campaign.GetUnit(o.Measure, o.Statistic))),
        ]).ToList());
    }

    private static void PrintRecommendation(ReportData data, Recommendation chosen, Terminal terminal)
    {
        var outcome = data.Outcome;
        var settings = Settings(outcome.Grid, chosen.Cell.Settings);
        Terminal.Line();
        Terminal.Line(chosen.Passes
            ? terminal.Bold($"Recommended: {chosen.Cell.Title}") + $" ({settings})"
            : data.Assessment.Counts.Undecided > 0
            ? terminal.Yellow($"Undecided; nearest to passing: {chosen.Cell.Title}") + $" ({settings})"
            : terminal.Red($"No cell passes every threshold; nearest: {chosen.Cell.Title}") + $" ({settings})");
        foreach (var reason in data.Reasons)
        {
            Terminal.Line("  - " + reason);
        }

        foreach (var runner in chosen.RunnersUp)
        {
            Terminal.Line(terminal.Faint("  runner-up: ") + data.Describe(runner));
        }

        foreach (var other in data.Others.Where(o => chosen.RunnersUp.All(r => r.Cell.Index != o.Cell.Index)))
        {
            Terminal.Line(terminal.Faint("  compared: ") + data.Describe(other));
        }
    }

    private static void PrintMeasures(RunOutcome outcome, Terminal terminal)
    {
        foreach (var result in outcome.Results.Where(r => r.Error is null).Take(MeasuredMax))
        {
            Terminal.Line();
            Terminal.Line($"cell {result.Cell}");
            terminal.Table(["MEASURE", .. outcome.Campaign.Statistics],
                outcome.Campaign.Measures.Select((m, i) => (IReadOnlyList<string>)
            [
                m.Name, .. outcome.Campaign.Statistics.Select(s =>
                    Value(EstimateOf(outcome.Campaign, result, i, s).Value, outcome.Campaign.GetUnit(i, s))),
            ]).ToList());
        }

        PrintRest("Cells", outcome.Frontier.Cells.Count - MeasuredMax);
    }

    private static void PrintRest(string what, int count)
    {
        if (count > 0)
        {
            Terminal.Line(string.Create(CultureInfo.InvariantCulture,
                $"{what} not shown: {count:N0}; --output csv has all."));
        }
    }

    private static Estimate EstimateOf(Campaign campaign, CellResult result, int measure, string statistic) =>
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
            json.WriteNumber("worlds", cell.StressCases.Count);
            json.Strings("breaksIn", cell.StressCases.Where(w => !w.IsAccepted).Select(w => w.Name));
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
