namespace ScenarioGrid.Reporting.Summary;

/// <summary>A table of formatted values, which the terminal and the reports display alike.</summary>
/// <param name="Caption">A sentence that states what the table shows.</param>
/// <param name="Headings">The column headings.</param>
/// <param name="Rows">The rows, each with one text per heading.</param>
/// <param name="TextColumns">The number of leading columns that contain names instead of amounts.</param>
public sealed record FormattedTable(
    string Caption, IReadOnlyList<string> Headings, IReadOnlyList<IReadOnlyList<string>> Rows, int TextColumns = 1);
