namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>What the numbers of a file reveal about the meaning of points and commas.</summary>
/// <remarks>A decimal mark is settled if a number in a column that is read needs it, and no cell needs the other.
/// </remarks>
/// <param name="prefersPoint">Whether the format of the file suggests a decimal point.</param>
internal sealed class NumberNotation(bool prefersPoint)
{
    private readonly HashSet<char> _marksInReadColumns = [];
    private readonly HashSet<char> _marksInAnyColumn = [];
    private readonly HashSet<int> _columnsWithSmallIntegers = [];
    private readonly HashSet<int> _columnsWithLargeIntegers = [];

    /// <summary>Collects the evidence of the rows below the header.</summary>
    public void Examine(IEnumerable<SourceRow> rows, IReadOnlyDictionary<FileColumn, int> indices)
    {
        var readColumns = indices.Values.ToHashSet();
        var identifiers = indices.Where(entry => entry.Key.IsIdentifier).Select(entry => entry.Value).ToHashSet();
        var cells = rows.SelectMany(row => row.ToArray().Index());
        foreach (var (column, text) in cells.Where(cell => !identifiers.Contains(cell.Index)))
        {
            var isRead = readColumns.Contains(column);
            if (text is [not '0', ..] && text.All(char.IsAsciiDigit))
            {
                (text.Length > 3 ? _columnsWithLargeIntegers : _columnsWithSmallIntegers).Add(column);
            }
            else if (FindMark(text) is { } mark && (isRead || !prefersPoint))
            {
                _marksInAnyColumn.Add(mark);
                if (isRead)
                {
                    _marksInReadColumns.Add(mark);
                }

                // The format and the first evidence agree, so a large file need not be read twice.
                if (prefersPoint && FindDecimalMark() == '.')
                {
                    return;
                }
            }
        }
    }

    /// <summary>Returns the decimal mark of a number that has a value with either, or null if that is open.</summary>
    public char? ChooseMark(string text, int column)
    {
        if (_marksInAnyColumn.Count > 0)
        {
            return FindDecimalMark();
        }

        // A program that pads 60 to 60.000 would also have written 950 as 950.000.
        var seemsGrouped = text.EndsWith('0') && _columnsWithSmallIntegers.Contains(column)
            && !_columnsWithLargeIntegers.Contains(column);
        return prefersPoint && PriceText.IsAmbiguous(text) && !seemsGrouped ? '.' : null;
    }

    /// <summary>Returns the settled decimal mark, or null.</summary>
    public char? FindDecimalMark() =>
        _marksInAnyColumn.Count == 1 && _marksInReadColumns.Count == 1 ? _marksInReadColumns.Single() : null;

    private static char? FindMark(string text) =>
        text.AsSpan().ContainsAny('.', ',') ? PriceText.FindDecimalMark(text.TrimEnd('%', ' ')) : null;
}
