using System.Diagnostics.CodeAnalysis;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>A map from distinct keys to values in the order of the file.</summary>
public sealed class SpecMap : SpecNode
{
    private readonly List<SpecEntry> _entries = [];
    private readonly Dictionary<string, SpecEntry> _byKey = new(StringComparer.Ordinal);

    internal SpecMap(SpecNode? parent, string segment, string file, int line, int column)
        : base(parent, segment, file, line, column)
    {
    }

    /// <summary>The entries in the order of the file. Each key occurs once.</summary>
    public IReadOnlyList<SpecEntry> Entries => _entries;

    /// <inheritdoc/>
    public override string Shape => "a map";

    /// <summary>Gets the value of a key, using ordinal comparison.</summary>
    public bool TryGet(string key, [NotNullWhen(true)] out SpecNode? value)
    {
        WorkBudget.Check();
        value = _byKey.GetValueOrDefault(key)?.Value;
        return value is not null;
    }

    /// <summary>Gets the entry of a key, which includes the key's location.</summary>
    public bool TryGetEntry(string key, [NotNullWhen(true)] out SpecEntry? entry) => _byKey.TryGetValue(key, out entry);

    /// <summary>Returns the name of the file that contains the key of an entry.</summary>
    internal string GetFile(SpecEntry entry) => entry.File ?? File;

    /// <summary>Finds the value of a key, or of a key in a nested map if the name is such as "oracles.ETH".</summary>
    internal bool TryGetNested(string name, [NotNullWhen(true)] out SpecNode? value) => TryGet(name, out value)
        || (name.Split('.', 2) is [var outer, var inner] && _byKey.GetValueOrDefault(outer)?.Value is SpecMap map
            && map.TryGetNested(inner, out value));

    /// <summary>Copies this root and its descendants, except for the map entries with the given paths.</summary>
    public SpecMap Without(HashSet<string> paths) => (SpecMap)CopyWithout(this, null, "", paths);

    internal void Append(SpecEntry entry)
    {
        _entries.Add(entry);
        _byKey.Add(entry.Key, entry);
    }

    internal override SpecMap CopyUnder(SpecNode? parent, string segment) => new(parent, segment, File, Line, Column);

    private static SpecNode CopyWithout(SpecNode node, SpecNode? parent, string segment, HashSet<string> paths)
    {
        var copy = node.CopyUnder(parent, segment);
        foreach (var entry in (node as SpecMap)?.Entries.Where(entry => !paths.Contains(entry.Value.Path)) ?? [])
        {
            ((SpecMap)copy).Append(entry with { Value = CopyWithout(entry.Value, copy, entry.Key, paths) });
        }

        foreach (var (index, item) in ((node as SpecList)?.Items ?? []).Index())
        {
            ((SpecList)copy).Append(CopyWithout(item, copy, SpecList.Segment(index), paths));
        }

        return copy;
    }
}
