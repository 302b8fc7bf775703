using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Renames;

/// <summary>The collector of name replacements in a parsed file. It reports one warning for each old name.</summary>
/// <remarks>
/// Parsed trees are immutable, so <see cref="Apply"/> returns a copy. The copied nodes keep their locations.
/// </remarks>
public sealed class TreeRenamer(DiagnosticBag problems)
{
    private readonly Dictionary<SpecEntry, string> _keys = [];
    private readonly HashSet<SpecEntry> _dropped = [];
    private readonly Dictionary<SpecScalar, string> _texts = [];
    private readonly Dictionary<SpecMap, (string Key, string Text)> _added = [];

    /// <summary>Replaces the keys of a map that the table lists for an owner.</summary>
    public void RenameKeys(SpecMap map, RenameScope scope, string owner)
    {
        foreach (var entry in map.Entries)
        {
            if (RenameTable.Find(scope, owner, entry.Key) is { } rename)
            {
                RenameKey(map, entry, rename.NewName, rename);
            }
        }
    }

    /// <summary>Returns a copy of a tree with the replacements, or the tree itself if there are none.</summary>
    public SpecMap Apply(SpecMap root) =>
        _keys.Count + _dropped.Count + _texts.Count == 0 ? root : (SpecMap)Copy(root, null, "");

    /// <summary>Replaces one key. It is an error if the map also has the new key.</summary>
    internal void RenameKey(SpecMap map, SpecEntry entry, string newKey, Rename rename)
    {
        // An entry that an override added is located at the override, like its value.
        var file = entry.Value.File;
        if (map.TryGetEntry(newKey, out _))
        {
            _dropped.Add(entry);
            problems.Add(file, entry.Line, entry.Column, "DUPLICATE_KEY",
                $"{Diagnostic.Quote(entry.Key)} is the old name of {Diagnostic.Quote(newKey)}, which is also set; "
                + "keep only the new name");
            return;
        }

        _keys[entry] = newKey;
        problems.Warn(file, entry.Line, entry.Column, Rename.WarningCode, rename.Warning);
    }

    /// <summary>Replaces the text of a value.</summary>
    internal void ReplaceText(SpecScalar scalar, string text) => _texts[scalar] = text;

    /// <summary>Reports an old name that starts at an offset in the text of a value.</summary>
    internal void Warn(SpecScalar scalar, int offset, Rename rename) =>
        problems.Warn(scalar.File, scalar.Line, scalar.ColumnOf(offset), Rename.WarningCode, rename.Warning);

    /// <summary>Replaces a value that the table lists for an owner, and returns its current text.</summary>
    internal string RenameValue(SpecScalar scalar, RenameScope scope, string owner)
    {
        if (RenameTable.Find(scope, owner, scalar.Text) is not { } rename)
        {
            return scalar.Text;
        }

        ReplaceText(scalar, rename.NewName);
        Warn(scalar, 0, rename);
        return rename.NewName;
    }

    /// <summary>Appends an entry to a map in which a name is replaced.</summary>
    internal void AddEntry(SpecMap map, string key, string text) => _added[map] = (key, text);

    private SpecNode Copy(SpecNode node, SpecNode? parent, string segment) => node switch
    {
        SpecMap map => CopyMap(map, parent, segment),
        SpecList list => CopyList(list, parent, segment),
        SpecScalar scalar when _texts.TryGetValue(scalar, out var text) =>
            new SpecScalar(parent, segment, node.File, node.Line, node.Column, text, scalar.IsPlain, textColumn: 0),
        _ => node.CopyUnder(parent, segment),
    };

    private SpecMap CopyMap(SpecMap map, SpecNode? parent, string segment)
    {
        var copy = map.CopyUnder(parent, segment);
        foreach (var entry in map.Entries.Where(e => !_dropped.Contains(e)))
        {
            var key = _keys.GetValueOrDefault(entry, entry.Key);
            copy.Append(entry with { Key = key, Value = Copy(entry.Value, copy, key) });
        }

        if (_added.TryGetValue(map, out var added))
        {
            var value = new SpecScalar(
                copy, added.Key, map.File, map.Line, map.Column, added.Text, isPlain: true, textColumn: 0);
            copy.Append(new SpecEntry(added.Key, map.Line, map.Column, value));
        }

        return copy;
    }

    private SpecList CopyList(SpecList list, SpecNode? parent, string segment)
    {
        var copy = list.CopyUnder(parent, segment);
        foreach (var (index, item) in list.Items.Index())
        {
            copy.Append(Copy(item, copy, SpecList.Segment(index)));
        }

        return copy;
    }
}
