namespace ScenarioGrid.Import.Results;

/// <summary>A list of values, each with its origin.</summary>
public sealed class ValueList
{
    private readonly List<ImportedValue> _items = [];

    public IReadOnlyList<ImportedValue> Items => _items;

    internal ValueList Read(string name, string value, string source) => Add(new(name, value, Origin.Read, source));

    internal ValueList Estimate(string name, string value, string method) =>
        Add(new(name, value, Origin.Estimated, method));

    internal ValueList Assume(string name, string value, string reason) =>
        Add(new(name, value, Origin.Assumed, reason));

    internal ValueList Add(ImportedValue value)
    {
        _items.Add(value);
        return this;
    }
}
