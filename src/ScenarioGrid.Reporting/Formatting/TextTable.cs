using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>A table of formatted values for the terminal and the reports. The first column names the rows.</summary>
/// <param name="Columns">The columns.</param>
/// <param name="Rows">The rows, most important first.</param>
[method: JsonConstructor]
public sealed record TextTable(IReadOnlyList<TextColumn> Columns, IReadOnlyList<TextRow> Rows)
{
    /// <summary>Creates a table of plain texts with a caption.</summary>
    /// <param name="caption">A sentence that states what the table shows.</param>
    /// <param name="headings">The column headings.</param>
    /// <param name="rows">The rows, each with one text per heading.</param>
    /// <param name="textColumns">The number of leading columns that contain names instead of amounts.</param>
    public TextTable(
        string caption, IEnumerable<string> headings, IEnumerable<IReadOnlyList<string>> rows, int textColumns = 1)
        : this(
            [.. headings.Select((heading, index) => new TextColumn(heading, IsNumeric: index >= textColumns))],
            [.. rows.Select(row => new TextRow([.. row]))])
    {
        Caption = caption;
        KeyColumns = 1;
    }

    /// <summary>A sentence that states what the table shows, or null.</summary>
    public string? Caption { get; init; }

    /// <summary>The number of leading columns that are repeated when a table is split to fit a terminal.</summary>
    /// <remarks>A table without such columns is never split. Its figures are wrapped instead.</remarks>
    public int KeyColumns { get; init; }

    /// <summary>Creates a table in which the columns that contain only numbers are aligned to the right.</summary>
    public static TextTable FromValues(IEnumerable<string> headings, IEnumerable<IReadOnlyList<TextValue>> values)
    {
        TextRow[] rows = [.. values.Select(row => new TextRow(row))];
        var columns = headings.Select((heading, index) =>
            new TextColumn(heading, IsNumeric: rows.All(row => IsNumberOrEmpty(row.Values[index].Text))));
        return new TextTable([.. columns], rows) { KeyColumns = 1 };
    }

    private static bool IsNumberOrEmpty(string text) =>
        text.Length == 0 || char.IsAsciiDigit(text.TrimStart('-', '+', '<', '>', '~', ' ').FirstOrDefault());
}

/// <summary>A column of a <see cref="TextTable"/>.</summary>
/// <param name="Heading">The heading.</param>
/// <param name="IsNumeric">True if the values are aligned to the right.</param>
public sealed record TextColumn(string Heading, bool IsNumeric = false)
{
    /// <summary>True if a narrow layout may leave the column out.</summary>
    public bool IsOptional { get; init; }
}

/// <summary>A row of a <see cref="TextTable"/>.</summary>
/// <param name="Values">One value per column.</param>
public sealed record TextRow(IReadOnlyList<TextValue> Values)
{
    /// <summary>The number of the cell that the row describes, for links. It is null for other rows.</summary>
    public long? Cell { get; init; }
}

/// <summary>One entry of a <see cref="TextTable"/>.</summary>
/// <param name="Text">The text, which is complete without colour. It may be empty.</param>
/// <param name="Verdict">The verdict by which to colour the text, or null for none.</param>
public sealed record TextValue(string Text, Verdict? Verdict = null)
{
    /// <summary>True for the square of a stress map that has the scenario as it is stated.</summary>
    public bool IsTested { get; init; }

    /// <summary>Converts a string to a value without a verdict.</summary>
    public static implicit operator TextValue(string text) => new(text);
}
