namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Builds a <see cref="TextTable"/> column by column from one item per row.</summary>
/// <remarks>A column whose values are all empty is left out.</remarks>
internal sealed class TableBuilder<T>(IEnumerable<T> items)
{
    private readonly T[] _items = [.. items];
    private readonly List<(TextColumn Column, TextValue[] Values)> _columns = [];

    /// <summary>Adds a column of names or remarks.</summary>
    public void AddText(string heading, Func<T, string> getText, bool isOptional = false) =>
        Add(new TextColumn(heading) { IsOptional = isOptional }, item => new TextValue(getText(item)));

    /// <summary>Adds a column of figures.</summary>
    public void AddFigures(string heading, Func<T, string> getText, bool isOptional = false) =>
        Add(new TextColumn(heading, IsNumeric: true) { IsOptional = isOptional }, item => new TextValue(getText(item)));

    /// <summary>Adds a column whose values may have verdicts.</summary>
    public void Add(TextColumn column, Func<T, TextValue> getValue)
    {
        TextValue[] values = [.. _items.Select(getValue)];
        if (values.Any(value => value.Text.Length > 0))
        {
            _columns.Add((column, values));
        }
    }

    /// <summary>Returns a list with the table, which is empty if there are no rows.</summary>
    /// <param name="getCell">Returns the cell that a row describes, or null if the rows describe none.</param>
    public IReadOnlyList<TextTable> Build(Func<T, long>? getCell = null)
    {
        var rows = _items.Select((item, row) =>
            new TextRow([.. _columns.Select(column => column.Values[row])]) { Cell = getCell?.Invoke(item) });
        return _items.Length == 0 ? [] : [new TextTable([.. _columns.Select(column => column.Column)], [.. rows])];
    }
}
