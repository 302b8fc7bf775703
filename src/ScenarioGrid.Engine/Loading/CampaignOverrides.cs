using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Applies overrides of the command line to a campaign file: the tree is changed, and written out so that it
/// can travel. What the file says keeps its place there, for messages; what an override says is at the override.
/// </summary>
public static class CampaignOverrides
{
    private const string Option = "--set";

    /// <summary>Reads a campaign with settings replaced, as if the file said so.</summary>
    /// <param name="file">Name of the file.</param>
    /// <param name="root">Its tree.</param>
    /// <param name="overrides">"paths=100", "vaults.cohorts=32", "crash.severity=1.5", "scenario.tick=5m".</param>
    /// <param name="catalog">The kinds.</param>
    /// <param name="problems">Takes everything that is wrong.</param>
    /// <param name="tables">The tables that the campaign refers to, or null for none.</param>
    public static Campaign? Read(
        string file, SpecMap root, IReadOnlyList<string> overrides, ComponentCatalog catalog, Problems problems,
        TableSet? tables = null) => Apply(file, root, overrides, problems) is { } changed
        ? CampaignFile.Bind(changed, Text(changed), catalog, problems, tables)
        : null;

    /// <summary>Returns a copy of a tree with overrides applied, or null after reporting a problem.</summary>
    internal static SpecMap? Apply(string file, SpecMap root, IReadOnlyList<string> overrides, Problems problems)
    {
        var changes = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
        foreach (var text in overrides)
        {
            var equals = text.IndexOf('=', StringComparison.Ordinal);
            if (equals < 1)
            {
                problems.Add(Option, 1, 1, "OVERRIDE", $"{Problem.Quote(text)} is no override; write name=value");
            }
            else if (PathOf(root, text[..equals]) is not { } path)
            {
                problems.Add(Option, 1, 1, "OVERRIDE",
                    $"{Problem.Quote(text[..equals])} names no key, instance or stress entry of {file}");
            }
            else if (Value($"{Option} {text[..equals]}", text[(equals + 1)..], problems) is { } value)
            {
                changes[path] = value;
            }
        }

        if (problems.Any)
        {
            return null;
        }

        var changed = Changed(root, null, "", "", changes);
        foreach (var (path, value) in changes)
        {
            problems.Add(value, "OVERRIDE", $"{Problem.Quote(path)} cannot be set: its parent is no map");
        }

        return changes.Count > 0 ? null : (SpecMap)changed;
    }

    private static SpecNode? Value(string place, string text, Problems problems) =>
        string.IsNullOrWhiteSpace(text)
            ? new SpecScalar(null, "", place, 1, 1, "", isPlain: true, textColumn: 0)
            : SpecReader.Read(place, Encoding.UTF8.GetBytes(text), problems);

    /// <summary>A copy of a tree with the changes below a path worked in; the dictionary loses them.</summary>
    private static SpecNode Changed(
        SpecNode node, SpecNode? parent, string segment, string path, Dictionary<string, SpecNode> changes)
    {
        node = changes.Remove(path, out var change) ? change : node;
        var copy = node.Under(parent, segment);
        if (node is SpecMap map)
        {
            var added = changes.Where(c => ParentOf(c.Key) == path && !map.TryGet(KeyOf(c.Key, path), out _)).ToList();
            foreach (var entry in map.Entries)
            {
                var below = path.Length == 0 ? entry.Key : $"{path}.{entry.Key}";
                ((SpecMap)copy).Append(entry with { Value = Changed(entry.Value, copy, entry.Key, below, changes) });
            }

            foreach (var (name, value) in added)
            {
                var key = KeyOf(name, path);
                ((SpecMap)copy).Append(new SpecEntry(
                    key, value.Line, value.Column, Changed(value, copy, key, name, changes)));
            }
        }
        else if (node is SpecList list)
        {
            for (var i = 0; i < list.Items.Count; i++)
            {
                var item = SpecList.Segment(i);
                ((SpecList)copy).Append(Changed(list.Items[i], copy, item, path + item, changes));
            }
        }

        return copy;
    }

    /// <summary>The path in the tree that a short name stands for.</summary>
    private static string? PathOf(SpecMap root, string name)
    {
        var first = name.Split('.')[0];
        if (CampaignFile.Keys.Contains(name) || root.TryGet(first, out _))
        {
            return name;
        }

        if (root.TryGet("scenario", out var node) && node is SpecMap scenario)
        {
            if (scenario.TryGet("instances", out var instances) && instances is SpecMap map && map.TryGet(first, out _))
            {
                return "scenario.instances." + name;
            }

            if (scenario.TryGet("stress", out var stress) && stress is SpecList list)
            {
                for (var i = 0; i < list.Items.Count; i++)
                {
                    if (list.Items[i] is SpecMap entry && NameOf(entry) == first && name.Length > first.Length)
                    {
                        return FormattableString.Invariant($"scenario.stress[{i}]{name[first.Length..]}");
                    }
                }
            }
        }

        return null;
    }

    private static string? NameOf(SpecMap entry) =>
        (entry.TryGet("name", out var node) || entry.TryGet("shock", out node) || entry.TryGet("attack", out node))
        && node is SpecScalar scalar ? scalar.Text : null;

    /// <summary>A tree as text that is read as the same tree.</summary>
    private static string Text(SpecNode root)
    {
        var text = new StringBuilder();
        Write(text, root, 0);
        return text.ToString();
    }

    private static void Write(StringBuilder to, SpecNode node, int indent)
    {
        foreach (var entry in (node as SpecMap)?.Entries ?? [])
        {
            to.Append(' ', indent).Append(Quoted(entry.Key)).Append(':');
            WriteValue(to, entry.Value, indent);
        }

        foreach (var item in (node as SpecList)?.Items ?? [])
        {
            to.Append(' ', indent).Append('-');
            WriteValue(to, item, indent);
        }
    }

    private static void WriteValue(StringBuilder to, SpecNode value, int indent)
    {
        if (value is SpecScalar scalar)
        {
            to.Append(' ').AppendLine(scalar.IsPlain ? scalar.Text : Quoted(scalar.Text, force: true));
        }
        else if (value is SpecMap { Entries.Count: 0 })
        {
            to.AppendLine(" {}");
        }
        else if (value is SpecList list && list.Items.All(i => i is SpecScalar { Text.Length: > 0 }))
        {
            to.Append(" [").AppendJoin(", ", list.Items.Cast<SpecScalar>().Select(InList)).AppendLine("]");
        }
        else
        {
            to.AppendLine();
            Write(to, value, indent + 2);
        }
    }

    /// <summary>A value inside of brackets, where some letters end it.</summary>
    private static string InList(SpecScalar item) =>
        item.IsPlain && !item.Text.AsSpan().ContainsAny(",[]{}") ? item.Text : Quoted(item.Text, force: true);

    /// <summary>The path above; names of settings have a dot of their own.</summary>
    private static string ParentOf(string path)
    {
        string[] parts = path.Split('.');
        var above = parts[0] is "sweep" or "across" or "current" ? 1 : parts[0] == "packages" ? 2 : parts.Length;
        return string.Join('.', parts[..Math.Min(above, parts.Length - 1)]);
    }

    private static string KeyOf(string path, string parent) => path[(parent.Length == 0 ? 0 : parent.Length + 1)..];

    private static string Quoted(string text, bool force = false)
    {
        var isPlain = !force && text.Length > 0
            && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-' or '.' or '/');
        return isPlain ? text : "\"" + text.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal).Replace("\n", "\\n", StringComparison.Ordinal)
            .Replace("\t", "\\t", StringComparison.Ordinal) + "\"";
    }
}
