using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Html.Sections;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Records;

/// <summary>The stored status and some figures of a run of another version that has no such report. It judges nothing.
/// </summary>
internal sealed class PlainSummary(RunRecord record, TextBlock block)
{
    /// <summary>The number of leading cells that are shown besides the named ones.</summary>
    private const int MaxCells = 12;

    /// <summary>Reads the figures. If they cannot be read, a note gives the reason.</summary>
    public static async Task<PlainSummary> ReadAsync(RunRecord record)
    {
        var manifest = record.Manifest;
        List<TextNote> notes =
        [
            new("Results", FormattableString.Invariant($"{record.Count:N0} of {manifest.Cells:N0} configurations.")),
            new("No report", $"This is the stored status. Only version {manifest.Engine} can write the run's report."),
            new("All figures", "") { Command = ShellCommand.Format(["export", record.Id]) },
        ];
        TextTable[] tables = [];
        try
        {
            tables = await ListFiguresAsync(await RecordedResults.OpenAsync(record));
        }
        catch (RunFolderException e)
        {
            notes[^1] = new TextNote("No figures", e.Message);
        }

        var title = $"{manifest.Campaign}: {VerdictText.Label(record.Reason)}";
        return new PlainSummary(record, new TextBlock("status", title, tables, notes));
    }

    public StoredScreen ToScreen() => new([.. StoredScreen.Convert(block).Skip(1)]);

    /// <summary>Returns the summary in place of the page, the post or the JSON report.</summary>
    public RecordFile ToFile(string name) => name switch
    {
        RunLayout.Page => new(name, CreatePage().Write),
        RunLayout.Post =>
            RecordFile.From(name, Encoding.UTF8.GetBytes(string.Join("\n\n", MarkdownReport.Format(block)) + "\n")),
        _ => new(name, to => JsonSerializer.Serialize(to, CreateJson(), SummaryJson.Options)),
    };

    private static async Task<TextTable[]> ListFiguresAsync(RecordedResults results)
    {
        var columns = results.Columns;
        long?[] named = [columns.Sweep.Current, .. columns.Sweep.Presets.Select(preset => preset.Cell)];
        var first = await results.ReadAsync().Take(MaxCells).ToListAsync();
        var rows = new List<CellResult>();
        foreach (var cell in named.OfType<long>().Distinct().Take(MaxCells))
        {
            rows.AddRange(await results.FindAsync(cell) is { } result ? [result] : []);
        }

        var criteria = columns.Criteria.DistinctBy(criterion => (criterion.Measure, criterion.Statistic)).ToList();
        string[] headings =
        [
            "Configuration", .. columns.Sweep.Settings.Select(setting => setting.Label),
            .. criteria.Select(criterion => Prose.Capitalise(criterion.Label)),
        ];
        var values = rows.UnionBy(first, result => result.Cell).Select(result => FormatRow(columns, criteria, result))
            .ToList();
        return values.Count == 0 ? [] : [new TextTable("Figures of the base case", headings, values)];
    }

    private static string[] FormatRow(RunColumns columns, List<CriterionColumn> criteria, CellResult result)
    {
        string Format(CriterionColumn criterion) => result.Error is not null ? "error" : Figures.Format(
            result.Estimates[columns.IndexOfEstimate(criterion.Measure, criterion.Statistic)].Value,
            columns.GetUnit(criterion.Measure, criterion.Statistic));

        var name = columns.GetCellName(result.Cell) is { } known ? $" ({known})" : "";
        var settings = columns.Grid.Axes.Zip(
            columns.Grid.Settings(result.Cell), (axis, value) => axis.FormatValue(value));
        return [FormattableString.Invariant($"{result.Cell}{name}"), .. settings, .. criteria.Select(Format)];
    }

    private PlainPage CreatePage() => new()
    {
        Name = record.Manifest.Campaign,
        EngineVersion = record.Manifest.Engine,
        Sections = [new ReportSection("summary", "Stored status") { Blocks = [block] }],
    };

    /// <summary>Returns the fields of <c>report.json</c> that the manifest has. Version 0 says that it has no others.
    /// </summary>
    private JsonObject CreateJson() => new()
    {
        ["schemaVersion"] = 0,
        ["campaign"] = record.Manifest.Campaign,
        ["title"] = VerdictText.Label(record.Reason),
        ["status"] = record.Reason.GetStatus().ToCode(),
        ["reason"] = record.Reason.ToCode(),
        ["counts"] = new JsonObject
        {
            ["total"] = record.Manifest.Cells, ["done"] = record.Count, ["disputed"] = record.Manifest.DisputedCells,
        },
        ["provenance"] = new JsonObject
        {
            ["run"] = record.Id,
            ["engine"] = record.Manifest.Engine,
            ["inputHash"] = record.Manifest.InputHash,
            ["resultHash"] = record.Manifest.ResultHash,
        },
    };

    private sealed class PlainPage : HtmlDocument;
}
