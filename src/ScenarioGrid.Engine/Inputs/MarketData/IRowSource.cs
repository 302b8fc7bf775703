namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>
/// One row of a price file. Its cells are its fields, as in a spreadsheet, not the cells of a campaign.
/// </summary>
/// <param name="Number">The line or row number for messages.</param>
/// <param name="Count">The number of cells.</param>
/// <param name="Cell">A function from a column's index to the cell's text.</param>
internal readonly record struct SourceRow(int Number, int Count, Func<int, string> Cell)
{
    /// <summary>Returns all cells.</summary>
    public string[] ToArray() => [.. Enumerable.Range(0, Count).Select(Cell)];
}

/// <summary>Returns how well the first of some rows serves a reader as its header, or 0 if it has none of the columns.
/// </summary>
internal delegate int HeaderRank(IReadOnlyList<SourceRow> head);

/// <summary>A file of rows and columns, read as text.</summary>
internal interface IRowSource
{
    /// <summary>The word for a row in messages: "line" or "row".</summary>
    string RowName { get; }

    /// <summary>Whether the format suggests a decimal point, so that "1.505" is not ambiguous.</summary>
    bool PrefersDecimalPoint { get; }

    /// <summary>Reads the rows from the start, including any header. Only one enumeration may be in progress.</summary>
    /// <exception cref="PriceFileException">The file is malformed.</exception>
    IEnumerable<SourceRow> ReadRows();
}
