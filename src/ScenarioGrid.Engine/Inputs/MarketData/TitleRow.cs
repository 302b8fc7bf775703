namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The explanation for a first row that failed as a header, because it is a title or a comment.</summary>
/// <remarks>Such a row is never skipped. It could be a header with unknown names, whose columns would be misread.
/// </remarks>
internal static class TitleRow
{
    /// <summary>The number of rows at the start of a file that <see cref="Describe"/> needs.</summary>
    public const int HeadRows = 8;

    /// <summary>Returns the problem and its remedy if the first row has not the shape of the others, or null.</summary>
    public static string? Describe(IReadOnlyList<SourceRow> head)
    {
        static int CountFilled(SourceRow row) => row.ToArray().Count(cell => cell.Length > 0);

        // The header of a Parquet file has the number 0.
        if (head is not [{ Number: > 0 } first, _, ..])
        {
            return null;
        }

        // A spreadsheet pads a title with empty cells.
        var isPadded = first.Cell(0).Length > 0 && 2 * CountFilled(first) <= head.Max(CountFilled);
        return isPadded || first.Count != head[^1].Count
            ? $"line {first.Number} seems to be a title or a comment; delete all lines above the header"
            : null;
    }
}
