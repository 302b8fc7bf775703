using System.Text;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The transfer of a change to the text that a user wrote. Its comments and layout are kept.</summary>
/// <remarks>
/// A bound campaign has a text of its own, in which included files are merged and tables replace file names. A change
/// is made to that text. A three-way merge then finds the values of the user's text that must be rewritten.
/// </remarks>
public sealed class YamlPatch
{
    private readonly string _text;
    private readonly List<Splice> _splices = [];

    private YamlPatch(string text) => _text = text;

    /// <summary>Returns a text with the differences between two others. All three must be valid.</summary>
    /// <param name="written">The user's text, with line feeds.</param>
    /// <param name="before">The text of its bound campaign.</param>
    /// <param name="after">The text of the changed campaign.</param>
    public static string Apply(string written, string before, string after)
    {
        var patch = new YamlPatch(written);
        var root = WrittenNode.Parse(written);
        patch.Rewrite(root, Merge(root, WrittenNode.Parse(before), WrittenNode.Parse(after))!);

        // Of two insertions at one place, that of the inner map was found first, and must come first.
        var result = new StringBuilder();
        var position = 0;
        foreach (var (start, end, text) in patch._splices.OrderBy(splice => splice.Start))
        {
            result.Append(written, position, start - position).Append(text);
            position = end;
        }

        return result.Append(written, position, written.Length - position).ToString();
    }

    /// <summary>Returns true if two valid texts have the same content, apart from one key of their top level.</summary>
    public static bool Matches(string first, string second, string ignoredKey)
    {
        WrittenNode[] roots = [WrittenNode.Parse(first), WrittenNode.Parse(second)];
        Array.ForEach(roots, root => root.Entries!.Remove(ignoredKey));
        return roots[0].Matches(roots[1]);
    }

    /// <summary>Returns the keys that lead to a place in a valid text. Lines and columns count from 1.</summary>
    public static IReadOnlyList<string> FindKeys(string text, int line, int column)
    {
        ArgumentNullException.ThrowIfNull(text);
        var index = text.Split('\n').Take(line - 1).Sum(earlier => earlier.Length + 1) + column - 1;
        bool Contains(WrittenNode value) => value.Key!.Start <= index && index <= value.End;
        var keys = new List<string>();
        for (var node = WrittenNode.Parse(text); node.Entries?.Values.FirstOrDefault(Contains) is { } child;)
        {
            keys.Add(child.Key!.Text!);
            node = child;
        }

        return keys;
    }

    /// <summary>Returns the value that the user's text must have, or null for none. An unchanged one is not copied.
    /// </summary>
    private static WrittenNode? Merge(WrittenNode? written, WrittenNode? before, WrittenNode? after)
    {
        if (before?.Matches(after) ?? after is null)
        {
            return written;
        }

        if (before?.Entries is { } old && after?.Entries is { } changed && written is null or { Entries: not null })
        {
            var own = written?.Entries ?? [];
            WrittenNode? MergeEntry(string key) =>
                Merge(own.GetValueOrDefault(key), old.GetValueOrDefault(key), changed.GetValueOrDefault(key));
            var entries =
                from key in own.Keys.Union(changed.Keys)
                let value = MergeEntry(key)
                where value is not null
                select KeyValuePair.Create(key, value!);
            return after with { Entries = new(entries) };
        }

        if (written?.Items is { } items && before?.Items?.Count == items.Count && after?.Items?.Count >= items.Count)
        {
            var merged = items.Select((item, index) => Merge(item, before.Items[index], after.Items[index])!);
            return after with { Items = [.. merged, .. after.Items.Skip(items.Count)] };
        }

        return after;
    }

    private void Rewrite(WrittenNode written, WrittenNode target)
    {
        if (written.Matches(target))
        {
            return;
        }

        if (written.Entries is { Count: > 0 } entries && target.Entries is { } targets
            && targets.Count > 0
            && entries.All(entry => targets.ContainsKey(entry.Key) || HasOwnLines(written, entry.Value)))
        {
            foreach (var (name, value) in entries)
            {
                if (targets.TryGetValue(name, out var changed))
                {
                    Rewrite(value, changed);
                }
                else
                {
                    _splices.Add(new Splice(Math.Max(0, FindLineStart(value.Key!) - 1), FindLineEnd(value), ""));
                }
            }

            var added = targets.Where(entry => !entries.ContainsKey(entry.Key)).Select(WrittenNode.FormatEntry);
            Append(written, entries.Values.Last(), added);
        }
        else if (written.Items is [.., var last] items && target.Items?.Count >= items.Count)
        {
            items.Zip(target.Items).ToList().ForEach(pair => Rewrite(pair.First, pair.Second));
            var dash = written.IsFlow ? "" : "- ";
            Append(written, last, target.Items.Skip(items.Count).Select(item => dash + item.Format()));
        }
        else if (written.Key is { } key)
        {
            var colon = _text.IndexOf(':', key.End) + 1;
            _splices.Add(new Splice(colon, Math.Max(colon, written.End), $" {target.Format()}"));
        }
        else
        {
            _splices.Add(new Splice(written.Start, written.End, target.Format()));
        }
    }

    /// <summary>Adds entries or items after the last one. In a block, they follow the comment of its line.</summary>
    private void Append(WrittenNode parent, WrittenNode last, IEnumerable<string> additions)
    {
        var column = parent.Start - FindLineStart(parent);
        var separator = parent.IsFlow ? ", " : "\n" + new string(' ', column);
        var position = parent.IsFlow ? last.End : FindLineEnd(last);
        _splices.AddRange(additions.Select(addition => new Splice(position, position, separator + addition)));
    }

    private bool HasOwnLines(WrittenNode map, WrittenNode value) =>
        !map.IsFlow && _text.AsSpan(FindLineStart(value.Key!)..value.Key!.Start).IsWhiteSpace();

    private int FindLineStart(WrittenNode node) => _text.AsSpan(0, node.Start).LastIndexOf('\n') + 1;

    private int FindLineEnd(WrittenNode node) => _text.IndexOf('\n', node.End) is >= 0 and var end ? end : _text.Length;

    private sealed record Splice(int Start, int End, string Text);
}
