using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The expansion of entries such as <c>pool-*: {fee: 5 bps}</c> under <c>scenario.instances</c>.</summary>
/// <remarks>Each member receives the keys that it does not set itself. The order of the file has no effect.</remarks>
public sealed class SharedSettings
{
    private readonly DiagnosticBag _problems;
    private readonly HashSet<SpecNode> _used = [];

    private SharedSettings(DiagnosticBag problems) => _problems = problems;

    /// <summary>Returns the campaign with its shared settings copied, or null after reporting an error.</summary>
    public static SpecMap? Expand(SpecMap root, DiagnosticBag problems)
    {
        if (!AreUsedBy(root))
        {
            return root;
        }

        var errorsBefore = problems.Count;
        var instances = new SharedSettings(problems).ExpandInstances(IncludedFiles.FindInstances(root)!);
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
        if (own is SpecMap || (own is null && shared.TrueForAll(node => node is SpecMap)))
        {
            return MergeMaps(own as SpecMap, [.. shared.OfType<SpecMap>()]);
        }

        var value = own ?? shared[0];
        var others = shared.FindAll(node => IncludeMerger.Format(node) != IncludeMerger.Format(value));
        _used.UnionWith(own is null ? shared : shared.Except(others));
        if (own is null && others is [var conflicting, ..])
        {
            _problems.Add(conflicting, "GROUP_CONFLICT", $"{GetName(conflicting)} and {GetName(value)} give an "
                + "instance different values; narrow one pattern, or set the value in that instance");
        }
        else if (others.Find(node => node.File != value.File) is { } replaced)
        {
            _problems.Warn(replaced, "INCLUDE_OVERRIDE", $"{GetName(value)} in {value.File}:{value.Line} is used "
                + $"instead of {GetName(replaced)}; to replace it, set it under the instance's own name");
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
            merged.Append(sameKey.Last() with { Value = Merge(ownValue, [.. values]) });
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
