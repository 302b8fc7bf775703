using System.Globalization;
using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>A CSV report with one row per cell and one column per number, for spreadsheets and scripts.</summary>
/// <remarks>
/// The file is UTF-8 with commas and line feeds. Numbers use the invariant culture and base units, and the column name
/// contains the unit. Text that a spreadsheet would run as a formula (starting with =, +, -, @, a tab or a carriage
/// return) gets a leading apostrophe. A field is empty if the cell could not be computed or if there are too few paths
/// for a confidence bound.
/// </remarks>
[ReportFormat("csv")]
public sealed class CsvReport : ReportFormat
{
    public override string FileName => "cells.csv";

    public override void Write(ReportData data, Stream to)
    {
        using var writer = new StreamWriter(to, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        WriteRow(writer, GetHeadings(data));
        foreach (var result in data.Outcome.Results.OrderBy(r => r.Cell))
        {
            WriteRow(writer, GetFields(data, result));
        }
    }

    private static IEnumerable<string> GetHeadings(ReportData data)
    {
        string[] leading = ["cell", "status", "onFrontier", "frontierProbability", "name"];
        var axes = data.Axes.Select(a => AppendUnit(a.Name, a.Unit?.Symbol));
        var campaign = data.Campaign;
        var numbers = campaign.Measures.SelectMany((m, i) => campaign.Statistics.SelectMany(s =>
        {
            var unit = data.Campaign.GetUnit(i, s).Symbol;
            return new[] { "", ".ciLow", ".ciHigh" }.Select(suffix => AppendUnit($"{m.Name}.{s}{suffix}", unit));
        }));
        return [.. leading, .. axes, .. numbers, .. campaign.Limits.Select(t => t.Text), "runStatus", "error"];
    }

    private static IEnumerable<string> GetFields(ReportData data, CellResult result)
    {
        var cell = data.FindCell(result.Cell);

        // Each estimate has three fields: the value and both ends of its confidence interval.
        var numberCount = data.Campaign.Measures.Count * data.Campaign.Statistics.Count * 3;
        var settings = data.Outcome.Grid.Settings(result.Cell)
            .Select((v, i) => data.Axes[i].Unit is null || !double.IsFinite(v) ? data.Label(i, v) : Number(v));
        var numbers = result.Error is null
            ? result.Estimates.SelectMany(e => new[] { Number(e.Value), Number(e.Low), Number(e.High) })
            : Enumerable.Repeat("", numberCount);
        var verdicts = cell?.Limits.Select(t => t.Verdict.ToString().ToLowerInvariant())
            ?? Enumerable.Repeat("", data.Campaign.Limits.Count);
        return
        [
            result.Cell.ToString(CultureInfo.InvariantCulture),
            GetStatus(result),
            data.IsOnFrontier(result.Cell) ? "1" : "0",
            cell is null ? "" : Number(data.GetFrontierProbability(result.Cell)),
            data.Campaign.GetCellName(result.Cell) ?? "",
            .. settings,
            .. numbers,
            .. verdicts,
            data.Assessment.Status.ToCode(),
            result.Error ?? "",
        ];
    }

    private static string GetStatus(CellResult result) => result switch
    {
        { Error: not null } => "failed",
        { IsStopped: true } => "stopped",
        _ => "measured",
    };

    private static string AppendUnit(string name, string? unit) =>
        string.IsNullOrEmpty(unit) ? name : $"{name} [{unit}]";

    private static string Number(double value) =>
        double.IsFinite(value) ? value.ToString("R", CultureInfo.InvariantCulture) : "";

    private static void WriteRow(StreamWriter writer, IEnumerable<string> fields) =>
        writer.WriteLine(string.Join(',', fields.Select(Escape)));

    /// <summary>Quotes a field if necessary, and prevents a spreadsheet from running it as a formula.</summary>
    public static string Escape(string field)
    {
        var isFormula = field.Length > 0 && field[0] is '=' or '+' or '-' or '@' or '\t' or '\r'
            && !double.TryParse(field, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
        var safe = isFormula ? "'" + field : field;
        return safe.AsSpan().IndexOfAny(",\"\n\r") >= 0 || isFormula
            ? "\"" + safe.Replace("\"", "\"\"", StringComparison.Ordinal) + "\""
            : safe;
    }
}
