using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The application of command-line overrides to a campaign file.</summary>
/// <remarks>
/// The changed tree is also written as text, so that it can be stored and sent to a cluster. Values from the file keep
/// their location for diagnostics, and overridden values are located at their override.
/// </remarks>
public static class CampaignOverrides
{
    private const string Option = "--set";

    /// <summary>Binds a campaign with overrides applied. Returns null after reporting at least one error.</summary>
    /// <param name="file">Name of the file.</param>
    /// <param name="root">The parsed tree of the file.</param>
    /// <param name="overrides">Overrides such as "paths=100", "vaults.cohorts=32" or "scenario.tick=5m".</param>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    /// <param name="tables">The tables that the campaign refers to, or null for none.</param>
    public static Campaign? Read(
        string file, SpecMap root, IReadOnlyList<string> overrides, ComponentCatalog catalog, DiagnosticBag problems,
        TableSet? tables = null) => SharedSettings.Expand(root, problems) is { } expanded
        && Apply(file, expanded, overrides, catalog, problems) is { } changed
        ? CampaignFile.Bind(changed, ToYaml(changed), catalog, problems, tables)
        : null;

    /// <summary>Returns a copy of a tree with overrides applied, or null after reporting a problem.</summary>
    public static SpecMap? Apply(
        string file, SpecMap root, IReadOnlyList<string> overrides, ComponentCatalog catalog, DiagnosticBag problems) =>
        Apply(file, root, overrides, catalog, problems, keepsBaseValues: true);

    /// <summary>Returns a copy of a tree as if its file had been edited, or null after reporting a problem.</summary>
    /// <remarks>Unlike after an override, the parameters that default to a changed value follow it.</remarks>
    internal static SpecMap? Overwrite(
        string file, SpecMap root, IReadOnlyList<string> overrides, ComponentCatalog catalog, DiagnosticBag problems) =>
        Apply(file, root, overrides, catalog, problems, keepsBaseValues: false);

    private static SpecMap? Apply(
        string file, SpecMap root, IReadOnlyList<string> overrides, ComponentCatalog catalog, DiagnosticBag problems,
        bool keepsBaseValues)
    {
        var changes = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
        var synonyms = new ParameterSynonyms(root, catalog);
        root = synonyms.Replace(problems);
        if (!root.TryGet("presets", out _) && overrides.Any(o => o.StartsWith("presets.", StringComparison.Ordinal)))
        {
            changes["presets"] = new SpecMap(null, "presets", Option, 1, 1);
        }

        foreach (var text in overrides)
        {
            var equals = text.IndexOf('=', StringComparison.Ordinal);
            if (equals < 1)
            {
                problems.Add(
                    Option, 1, 1, "OVERRIDE", $"{Diagnostic.Quote(text)} is not an override; write name=value");
            }
            else if (Resolve(root, changes, synonyms.Resolve(text[..equals])) is not [_, ..] paths)
            {
                problems.Add(Option, 1, 1, "OVERRIDE",
                    $"{Diagnostic.Quote(text[..equals])} does not match any key, instance or stress entry in {file}");
            }
            else if (ParseValue($"{Option} {text[..equals]}", text[(equals + 1)..], problems) is { } value)
            {
                paths.ForEach(path => changes[path] = value);
            }
        }

        if (problems.HasErrors)
        {
            return null;
        }

        var changed = (SpecMap)CopyWithChanges(root, null, "", "", changes);
        foreach (var (path, value) in changes)
        {
            problems.Add(value, "OVERRIDE", $"{Diagnostic.Quote(path)} cannot be set: its parent is not a map");
        }

        if (changes.Count > 0)
        {
            return null;
        }

        return keepsBaseValues ? Copy(changed, BaseValueDefaults.Preserve(root, changed, catalog)) : changed;
    }

    /// <summary>Reports each override that "current" or the proposal hides, so that the verdict ignores it.</summary>
    /// <param name="root">The tree with the overrides applied.</param>
    /// <param name="problems">The collector of errors.</param>
    internal static void RejectHidden(SpecMap root, DiagnosticBag problems)
    {
        SpecNode? FindOverride(SpecEntry entry) => IsOverride(entry.Value) ? null : ExpandGroup(root, entry.Key)
            .Select(key => root.TryGetNested(ScenarioTree.InstancePrefix + key, out var node) ? node : null)
            .OfType<SpecNode>().FirstOrDefault(IsOverride);

        root.TryGet("presets", out var presets);
        var proposed = (FindProposal(presets)?.Value as SpecMap)?.Entries ?? [];
        var current = CampaignFile.ListCurrent(root).ToList();
        foreach (var entry in current.UnionBy(proposed, entry => entry.Key))
        {
            if (FindOverride(entry) is { } value)
            {
                var isProposed = proposed.Any(other => other.Key == entry.Key);
                problems.Add(value, "OVERRIDE", isProposed
                    ? $"the verdict is about the value of {entry.Key} in the proposal, which this does not change; "
                        + $"write {Option} {entry.Key}=VALUE"
                    : $"the verdict is about the value of {entry.Key} under 'current', which this does not change; "
                        + $"write {Option} current.{entry.Key}=VALUE");
            }
        }
    }

    private static SpecEntry? FindProposal(SpecNode? presets) =>
        (presets as SpecMap)?.Entries.FirstOrDefault(preset => Preset.IsProposalName(preset.Key));

    private static bool IsOverride(SpecNode node) => node.File.StartsWith(Option + " ", StringComparison.Ordinal);

    /// <summary>Returns a copy of a tree in which the nodes at some paths are replaced.</summary>
    internal static SpecMap Copy(SpecMap root, Dictionary<string, SpecNode> changes) =>
        (SpecMap)CopyWithChanges(root, null, "", "", changes);

    private static SpecNode? ParseValue(string place, string text, DiagnosticBag problems) =>
        string.IsNullOrWhiteSpace(text)
            ? new SpecScalar(null, "", place, 1, 1, "", isPlain: true, textColumn: 0)
            : SpecReader.Read(place, Encoding.UTF8.GetBytes(text), problems);

    /// <summary>Copies a subtree with its changes applied, and removes those changes from the dictionary.</summary>
    private static SpecNode CopyWithChanges(
        SpecNode node, SpecNode? parent, string segment, string path, Dictionary<string, SpecNode> changes)
    {
        node = changes.Remove(path, out var change) ? Replace(node, change) : node;
        var copy = node.CopyUnder(parent, segment);
        if (node is SpecMap map)
        {
            var added = changes.Where(c => GetParentPath(c.Key) == path && !map.TryGet(GetKey(c.Key, path), out _))
                .ToList();
            foreach (var entry in map.Entries)
            {
                var childPath = path.Length == 0 ? entry.Key : $"{path}.{entry.Key}";
                var child = CopyWithChanges(entry.Value, copy, entry.Key, childPath, changes);
                ((SpecMap)copy).Append(entry with { Value = child });
            }

            foreach (var (name, value) in added)
            {
                var key = GetKey(name, path);
                ((SpecMap)copy).Append(new SpecEntry(
                    key, value.Line, value.Column, CopyWithChanges(value, copy, key, name, changes)));
            }

            AddMissingMaps((SpecMap)copy, path, changes);
        }
        else if (node is SpecList list)
        {
            for (var i = 0; i < list.Items.Count; i++)
            {
                var item = SpecList.Segment(i);
                ((SpecList)copy).Append(CopyWithChanges(list.Items[i], copy, item, path + item, changes));
            }
        }

        return copy;
    }

    /// <summary>Returns the new value of a node. A table is located at the value that named its files.</summary>
    private static SpecNode Replace(SpecNode node, SpecNode change) =>
        change is SpecScalar scalar && Table.ParseReference(scalar.Text) is not null
            ? new SpecScalar(null, "", node.File, node.Line, node.Column, scalar.Text, isPlain: true, textColumn: 0)
            : change;

    /// <summary>Adds the maps that an instance needs for a nested setting such as "aave.assets.WETH.ltv".</summary>
    private static void AddMissingMaps(SpecMap map, string path, Dictionary<string, SpecNode> changes)
    {
        if (!path.StartsWith("scenario.instances.", StringComparison.Ordinal))
        {
            return;
        }

        var nested = changes.Where(change => change.Key.StartsWith(path + ".", StringComparison.Ordinal)).ToList();
        foreach (var (name, value) in nested)
        {
            var key = GetKey(name, path).Split('.')[0];
            if (key.Length > 0 && changes.ContainsKey(name) && !map.TryGet(key, out _))
            {
                var empty = new SpecMap(null, key, value.File, value.Line, value.Column);
                var child = CopyWithChanges(empty, map, key, $"{path}.{key}", changes);
                map.Append(new SpecEntry(key, value.Line, value.Column, child));
            }
        }
    }

    /// <summary>Returns the paths of a name. A setting under "current" or in the proposal belongs to the proposal.
    /// </summary>
    private static List<string> Resolve(SpecMap root, Dictionary<string, SpecNode> earlierChanges, string name)
    {
        root.TryGet("presets", out var section);
        var proposal = FindProposal(earlierChanges.GetValueOrDefault("presets", section!));
        var isDecided = proposal?.Value is SpecMap settings
            && settings.Entries.Concat(CampaignFile.ListCurrent(root)).Any(entry => entry.Key == name);
        return isDecided ? [$"presets.{proposal!.Key}.{name}"] : ResolvePaths(root, earlierChanges, name);
    }

    /// <summary>Returns the path of a name, or one for each member of its group. An unknown name has none.</summary>
    private static List<string> ResolvePaths(SpecMap root, Dictionary<string, SpecNode> earlierChanges, string name)
    {
        var shortName = name.Replace(ScenarioTree.InstancePrefix, "", StringComparison.Ordinal);
        if (!NamePattern.IsGroup(shortName))
        {
            return ResolvePath(root, earlierChanges, name) is { } path ? [path] : [];
        }

        if (ExpandGroup(root, shortName) is [_, ..] members)
        {
            return members.ConvertAll(member => ScenarioTree.InstancePrefix + member);
        }

        root.TryGetNested("scenario.stress", out var stress);
        var entries = ScenarioTree.Descend(stress).OfType<SpecMap>()
            .Where(entry => GetEntryName(entry) is { } entryName && NamePattern.Addresses(name, entryName));
        return [.. entries.Select(entry => NamePattern.WithOwner(name, entry.Path))];
    }

    /// <summary>Returns a name once for each instance that it addresses, with that instance as its owner.</summary>
    private static List<string> ExpandGroup(SpecMap root, string name) =>
    [
        .. (IncludedFiles.FindInstances(root)?.Entries ?? []).Where(entry => NamePattern.Addresses(name, entry.Key))
            .Select(entry => NamePattern.WithOwner(name, entry.Key)),
    ];

    /// <summary>Expands a short name such as "vaults.cohorts" to its path in the tree, or returns null.</summary>
    internal static string? ResolvePath(SpecMap root, Dictionary<string, SpecNode> earlierChanges, string name)
    {
        var first = name.Split('.')[0];

        // An instance may be named like a top-level key. A section that is not a map has no members to set.
        var namesSection = root.TryGet(first, out var section) && (section is SpecMap || first == name);
        if (CampaignFile.Keys.Contains(name) || namesSection || earlierChanges.GetValueOrDefault(first) is SpecMap)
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
                    if (list.Items[i] is SpecMap entry && GetEntryName(entry) == first && name.Length > first.Length)
                    {
                        return FormattableString.Invariant($"scenario.stress[{i}]{name[first.Length..]}");
                    }
                }
            }
        }

        return null;
    }

    private static string? GetEntryName(SpecMap entry) =>
        (entry.TryGet("name", out var node) || entry.TryGet("shock", out node) || entry.TryGet("attack", out node))
        && node is SpecScalar scalar ? scalar.Text : null;

    /// <summary>Writes a tree as YAML text that parses back to the same tree.</summary>
    internal static string ToYaml(SpecNode root)
    {
        var text = new StringBuilder();
        Write(text, root, 0);
        return text.ToString();
    }

    /// <summary>Writes one value as YAML text. Equal values give equal texts.</summary>
    internal static string FormatValue(SpecNode value)
    {
        var text = new StringBuilder();
        WriteValue(text, value, 0);
        return text.ToString();
    }

    private static void Write(StringBuilder output, SpecNode node, int indent)
    {
        foreach (var entry in (node as SpecMap)?.Entries ?? [])
        {
            output.Append(' ', indent).Append(YamlText.Quote(entry.Key)).Append(':');
            WriteValue(output, entry.Value, indent);
        }

        foreach (var item in (node as SpecList)?.Items ?? [])
        {
            output.Append(' ', indent).Append('-');
            WriteValue(output, item, indent);
        }
    }

    private static void WriteValue(StringBuilder output, SpecNode value, int indent)
    {
        if (value is SpecScalar scalar)
        {
            output.Append(' ').Append(scalar.IsPlain ? scalar.Text : YamlText.QuoteAlways(scalar.Text));
            output.Append('\n');
        }
        else if (value is SpecMap { Entries.Count: 0 })
        {
            output.Append(" {}\n");
        }
        else if (value is SpecList list && list.Items.All(i => i is SpecScalar { Text.Length: > 0 }))
        {
            output.Append(" [").AppendJoin(", ", list.Items.Cast<SpecScalar>().Select(FormatListItem)).Append("]\n");
        }
        else
        {
            output.Append('\n');
            Write(output, value, indent + 2);
        }
    }

    /// <summary>Formats an item of a flow list, quoting it if it contains a comma, bracket or brace.</summary>
    private static string FormatListItem(SpecScalar item) =>
        item.IsPlain && !item.Text.AsSpan().ContainsAny(",[]{}") ? item.Text : YamlText.QuoteAlways(item.Text);

    /// <summary>Returns the path of the parent. Keys that name settings contain dots themselves.</summary>
    private static string GetParentPath(string path)
    {
        string[] parts = path.Split('.');
        var maxDepth = parts[0] switch
        {
            "change" when parts is [_, _, _, .., "step"] => parts.Length - 1,
            "sweep" or "uncertainties" or "current" or "change" or "labels" or GoalBinder.Key
                or AssumptionBinder.Key => 1,
            "presets" => 2,
            _ => parts.Length,
        };
        return string.Join('.', parts[..Math.Min(maxDepth, parts.Length - 1)]);
    }

    private static string GetKey(string path, string parent) => path[(parent.Length == 0 ? 0 : parent.Length + 1)..];
}
