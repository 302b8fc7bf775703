using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>A CSV report with one row per cell and one column per number, for spreadsheets and scripts.</summary>
/// <remarks>
/// It has the cells of the shortlist, in the columns of <see cref="CellTable"/>.
/// The file is UTF-8 with commas and line feeds. Numbers use the invariant culture and base units. Text that a
/// spreadsheet would run as a formula (starting with =, +, -, @, a tab or a carriage return) gets a leading apostrophe.
/// A field is empty if the cell could not be computed or if there are too few paths for a confidence bound.
/// </remarks>
[ReportFormat("csv")]
public sealed class CsvReport : ReportFormat
{
    public override string FileName => "cells.csv";

    public override void Write(ReportData data, Stream to) =>
        new CellTable(RunColumns.From(data.Campaign), OutcomeIndex.List(data.Outcome), data.Assessment.Reason)
            .WriteCsv(to, data.Outcome.Results);

    /// <summary>Formats values as one line of CSV, without a line ending.</summary>
    public static string FormatRow(IEnumerable<object?> values) =>
        string.Join(',', values.Select(CellValues.FormatInvariant).Select(Escape));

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
