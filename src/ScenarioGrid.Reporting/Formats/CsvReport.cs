using System.Globalization;
using System.Text;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>A CSV report with one row per cell and one column per number, for spreadsheets and scripts.</summary>
/// <remarks>
/// The columns are those of <see cref="CellRows"/>, with the assessment inserted after the number of the cell.
/// The file is UTF-8 with commas and line feeds. Numbers use the invariant culture and base units. Text that a
/// spreadsheet would run as a formula (starting with =, +, -, @, a tab or a carriage return) gets a leading apostrophe.
/// A field is empty if the cell could not be computed or if there are too few paths for a confidence bound.
/// </remarks>
[ReportFormat("csv")]
public sealed class CsvReport : ReportFormat
{
    public override string FileName => "cells.csv";

    public override void Write(ReportData data, Stream to)
    {
        using var writer = new StreamWriter(to, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        var rows = new CellRows(data.Campaign, data.Outcome.Grid);
        var headings = rows.GetHeadings();
        writer.WriteLine(FormatRow([headings[0], .. GetAssessmentColumns(data), .. headings.Skip(1)]));
        foreach (var result in data.Outcome.AllResults)
        {
            var values = rows.GetValues(result);
            writer.WriteLine(FormatRow([values[0], .. GetAssessment(data, result), .. values.Skip(1)]));
        }
    }

    /// <summary>Formats values as one line of CSV, without a line ending.</summary>
    public static string FormatRow(IEnumerable<object?> values) =>
        string.Join(',', values.Select(CellValues.FormatInvariant).Select(Escape));

    private static string[] GetAssessmentColumns(ReportData data) =>
    [
        "status",
        "onFrontier",
        "frontierProbability",
        "name",
        .. data.Campaign.Limits.Select(limit => limit.Text),
        "verdict",
        "reason",
        "runStatus",
        "runReason",
    ];

    private static object?[] GetAssessment(ReportData data, CellResult result)
    {
        var cell = data.Evaluate(result);
        var verdict = cell is null ? CellVerdict.Error : data.GetVerdict(cell);
        var limits = cell?.Limits.Select(t => t.Verdict.ToString().ToLowerInvariant())
            ?? Enumerable.Repeat("", data.Campaign.Limits.Count);
        return
        [
            GetStatus(result),
            data.IsOnFrontier(result.Cell) is { } isOnFrontier ? Convert.ToInt32(isOnFrontier) : null,
            cell is null ? null : data.GetFrontierProbability(result.Cell),
            data.Campaign.GetCellName(result.Cell),
            .. limits,
            verdict.Status.ToCode(),
            verdict.Reason.ToCode(),
            data.Assessment.Status.ToCode(),
            data.Assessment.Reason.ToCode(),
        ];
    }

    private static string GetStatus(CellResult result) => result switch
    {
        { Error: not null } => "failed",
        { IsStopped: true } => "stopped",
        _ => "measured",
    };

    /// <summary>Quotes a field if necessary, and prevents a spreadsheet from running it as a formula.</summary>
    private static string Escape(string field)
    {
        var isFormula = field.Length > 0 && field[0] is '=' or '+' or '-' or '@' or '\t' or '\r'
            && !double.TryParse(field, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
        var safe = isFormula ? "'" + field : field;
        return safe.AsSpan().IndexOfAny(",\"\n\r") >= 0 || isFormula
            ? "\"" + safe.Replace("\"", "\"\"", StringComparison.Ordinal) + "\""
            : safe;
    }
}
