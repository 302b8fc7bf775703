using System.Collections;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The measures that have been bound so far. A large scenario has too many to search one by one.</summary>
internal sealed class MeasureList : IReadOnlyList<MeasureSpec>
{
    private readonly List<MeasureSpec> _measures = [];
    private readonly Dictionary<string, int> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, MeasureSpec> _byColumn = new(StringComparer.OrdinalIgnoreCase);

    public int Count => _measures.Count;

    public MeasureSpec this[int index] => _measures[index];

    public void Add(params IEnumerable<MeasureSpec> measures)
    {
        foreach (var measure in measures)
        {
            WorkBudget.Check();
            _byName.TryAdd(measure.Name, Count);
            _byColumn.TryAdd(SafeName.ToColumnName(measure.Name), measure);
            _measures.Add(measure);
        }
    }

    /// <summary>Returns the index of the first measure with a name, or -1.</summary>
    public int IndexOf(string name) => _byName.GetValueOrDefault(name, -1);

    /// <summary>Returns the first measure with a name, which must exist.</summary>
    public MeasureSpec Get(string name) => _measures[_byName[name]];

    /// <summary>Returns the first measure that has the column which a name would get in the results, or null.</summary>
    public MeasureSpec? FindWithColumnOf(string name) => _byColumn.GetValueOrDefault(SafeName.ToColumnName(name));

    public IEnumerator<MeasureSpec> GetEnumerator() => _measures.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
