using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The expansion of entries such as <c>pool-*: {fee: 5 bps}</c> under <c>scenario.instances</c>.</summary>
/// <remarks>
/// A file takes precedence over those that it includes. Within a file, each member receives the keys that it does not
/// set itself. The order of the entries has no effect.
/// </remarks>
public sealed class SharedSettings
{
    private readonly DiagnosticBag _problems;
    private readonly HashSet<SpecNode> _used = [];
    private readonly IReadOnlySet<(string File, string Included)> _inclusions;

    private SharedSettings(IReadOnlySet<(string File, string Included)> inclusions, DiagnosticBag problems)
    {
        _inclusions = inclusions;
        _problems = problems;
    }

    /// <summary>Returns the campaign with its shared settings copied, or null after reporting an error.</summary>
    public static SpecMap? Expand(SpecMap root, DiagnosticBag problems) => Expand(root, [], problems);

    /// <summary>Expands a campaign that was merged from files, given which of them include which.</summary>
    internal static SpecMap? Expand(
        SpecMap root, HashSet<(string File, string Included)> inclusions, DiagnosticBag problems)
    {
        if (!AreUsedBy(root))
        {
            return root;
        }

        var errorsBefore = problems.Count;
        var instances = new SharedSettings(inclusions, problems).ExpandInstances(IncludedFiles.FindInstances(root)!);
        if (problems.Count > errorsBefore)
        {
            return null;
        }

        // The expanded text is stored and read again, so the size limits of a file apply to it.
        var expanded = CampaignOverrides.Copy(root, new() { ["scenario.instances"] = instances });
        var text = Encoding.UTF8.GetBytes(CampaignOverrides.ToYaml(expanded));
        SpecReader.Read($"{root.File} with its shared settings", text, problems);
        return problems.Count > errorsBefore ? null : expanded;
    }

    internal static bool AreUsedBy(SpecMap root) => IncludedFiles.FindInstances(root)?.Entries.Any(IsShared) == true;

    private static bool IsShared(SpecEntry entry) =>
        NamePattern.IsGroup(entry.Key) && !entry.Key.Contains('.', StringComparison.Ordinal);

    private static string GetName(SpecNode node) =>
        node.Path.Replace(ScenarioTree.InstancePrefix, "", StringComparison.Ordinal);

    private SpecMap ExpandInstances(SpecMap instances)
    {
        var entries = instances.Entries.ToLookup(IsShared);
        var groups = new GroupResolver(entries[false].Select(entry => entry.Key), _problems);
        var keys = new KeyReader(_problems);
        var uses = new List<(string Member, SpecNode Settings)>();
        var copiedBytes = 0L;
        foreach (var entry in entries[true].Where(e => keys.As<SpecMap>(e.Value, e.Key, "a map") is not null))
        {
            var members = groups.Expand(entry.Value, entry.Key);
            uses.AddRange(members.Select(member => (member, entry.Value)));
            copiedBytes += (long)members.Length * CampaignOverrides.FormatValue(entry.Value).Length;
        }

        var expanded = instances.CopyUnder(null, "");
        if (copiedBytes > SpecText.MaxBytes)
        {
            _problems.Add(instances, "SPEC_SIZE", $"the shared settings take more than {SpecText.MaxBytes} bytes "
                + "when each member has its copy; use fewer instances or settings");
            return expanded;
        }

        var byMember = uses.ToLookup(use => use.Member, use => use.Settings);
        foreach (var entry in entries[false])
        {
            var own = keys.As<SpecMap>(entry.Value, entry.Key, "a map, which may be empty ({})");
            expanded.Append(entry with { Value = own is null ? entry.Value : Merge(own, [.. byMember[entry.Key]]) });
        }

        foreach (var settings in uses.Select(use => use.Settings).Distinct().Where(_used.Contains))
        {
            ReportUnused(settings);
        }

        return expanded;
    }

    /// <summary>Combines the value that an instance has for a key, if any, with those of its groups.</summary>
    private SpecNode Merge(SpecNode? own, List<SpecNode> shared)
    {
        List<SpecNode> all = own is null ? shared : [own, .. shared];
        var files = all.Select(node => node.File).ToHashSet();
        bool IsReplaced(SpecNode node) => files.Any(file => _inclusions.Contains((file, node.File)));
        var value = all.MinBy(IsReplaced)!;
        if (all.TrueForAll(node => node is SpecMap) || (value is SpecMap && value == own))
        {
            return MergeMaps(own as SpecMap, [.. shared.OfType<SpecMap>()]);
        }

        foreach (var other in all)
        {
            var differs = IncludeMerger.Format(other) != IncludeMerger.Format(value);
            var isReplaced = IsReplaced(other);
            if (isReplaced || other.File != value.File)
            {
                var isKind = value != own && GetName(value).Split('.') is [_, "kind"];
                new IncludeMerger(_problems, isReplaced).ReportDifference(GetName(other), value, other, isKind);
            }
            else if (differs && value == own)
            {
                continue;
            }
            else if (differs)
            {
                _problems.Add(other, "GROUP_CONFLICT", $"{GetName(other)} and {GetName(value)} give an instance "
                    + "different values; narrow one pattern, or set the value in that instance");
            }

            _used.UnionWith(ScenarioTree.Descend(other).Append(other));
        }

        return value;
    }

    private SpecMap MergeMaps(SpecMap? own, List<SpecMap> shared)
    {
        _used.UnionWith(shared);
        var merged = (own ?? shared[0]).CopyUnder(null, "");
        var entries = shared.Append(own).OfType<SpecMap>()
            .SelectMany(map => map.Entries, (map, entry) => entry with { File = map.GetFile(entry) });
        foreach (var sameKey in entries.GroupBy(entry => entry.Key))
        {
            var ownValue = own is not null && own.TryGet(sameKey.Key, out var found) ? found : null;
            var values = sameKey.Select(entry => entry.Value).Where(value => value != ownValue);
            var result = Merge(ownValue, [.. values]);
            var source = sameKey.FirstOrDefault(entry => entry.Value == result) ?? sameKey.Last();
            merged.Append(source with { Value = result });
        }

        return merged;
    }

    private void ReportUnused(SpecNode node)
    {
        if (!_used.Contains(node))
        {
            _problems.Add(
                node, "NO_EFFECT", $"{GetName(node)} has no effect, because every member sets its own; remove it");
            return;
        }

        foreach (var entry in (node as SpecMap)?.Entries ?? [])
        {
            ReportUnused(entry.Value);
        }
    }
}
