using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The search for settings that replace values of a followed snapshot, and so hide their changes.</summary>
internal static class SnapshotOverrides
{
    /// <summary>The terms that a book supplies even if it has no value for them, which means no limit.</summary>
    private static readonly string[] OptionalTerms = ["ltv", "supplyCap", "borrowCap", "debtCap", "openInterestCap"];

    /// <summary>Returns the names of such settings in the current configuration, such as "lending.debt".</summary>
    /// <param name="text">The campaign with its references.</param>
    /// <param name="campaign">The campaign with its snapshots.</param>
    /// <param name="definitions">The definition of each followed snapshot, by its name in the registry.</param>
    public static List<string> Find(string text, Campaign campaign, Dictionary<string, string> definitions)
    {
        var root = Parse(text);

        var settings = ListKeys(GetChild(root, GetEvaluatedSection(text))).ToList();
        var instances = GetChild(GetChild(root, "scenario"), "instances");
        var found = new List<string>();
        foreach (var instance in campaign.Instances)
        {
            var declared = GetChild(instances, instance.Name);
            if (GetFollowedName(declared) is not { } name)
            {
                continue;
            }

            var prefix = instance.Name + '.';
            var supplied = ListSupplied(instance, definitions[name]).Select(key => prefix + key).ToList();
            var own = ListKeys(declared).Select(key => prefix + key).Concat(settings);
            bool IsSupplied(string key) => supplied.Exists(other => IsPartOf(key, other) || IsPartOf(other, key));
            found.AddRange(own.Where(key =>
                NamePattern.Addresses(key, instance.Name) && IsSupplied(NamePattern.WithOwner(key, instance.Name))));
        }

        return [.. found.Distinct()];
    }

    /// <summary>Returns the campaign without the settings that <see cref="Find"/> has returned.</summary>
    public static string Remove(string text, List<string> settings)
    {
        string[] sections = ["scenario.instances", GetEvaluatedSection(text)];
        var paths = sections.SelectMany(_ => settings, (section, setting) => $"{section}.{setting}");
        var reason = $"the snapshot replaces the campaign's {string.Join(", ", settings)}";
        return CampaignAdjustments.Remove(text, paths, reason);
    }

    /// <summary>Returns true if a campaign states its current configuration, or has a proposal that implies it.
    /// </summary>
    public static bool HasCurrent(string text)
    {
        var root = Parse(text);
        var presets = (GetChild(root, "presets") as SpecMap)?.Entries ?? [];
        return GetChild(root, "current") is SpecMap || presets.Any(preset => Preset.IsProposalName(preset.Key));
    }

    /// <remarks>Without a current configuration, the only configuration of the sweep is evaluated.</remarks>
    private static string GetEvaluatedSection(string text) => HasCurrent(text) ? "current" : "sweep";

    private static SpecMap? Parse(string text) =>
        SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), new DiagnosticBag()) is SpecMap root
            ? SharedSettings.Expand(root, new DiagnosticBag()) : null;

    private static IEnumerable<string> ListSupplied(InstanceSpec instance, string definition) =>
        instance.Kind.Parameters.Where(parameter => parameter.IsDefaultFromData || IsOptionalTerm(parameter.Name))
            .Select(parameter => parameter.Name).Concat(InstanceDefinition.Flatten(definition).Keys);

    private static bool IsOptionalTerm(string name) =>
        name.Split('.') is ["assets" or "modes", .., var term] && OptionalTerms.Contains(term);

    private static bool IsPartOf(string key, string other) =>
        key == other || key.StartsWith(other + '.', StringComparison.Ordinal);

    private static string? GetFollowedName(SpecNode? instance) =>
        (GetChild(instance, "kind") ?? GetChild(instance, "version") ?? GetChild(instance, "asOf")) is null
            ? (GetChild(instance, "from") as SpecScalar)?.Text
            : null;

    private static SpecNode? GetChild(SpecNode? node, string key) =>
        node is SpecMap map && map.TryGet(key, out var child) ? child : null;

    private static IEnumerable<string> ListKeys(SpecNode? node) =>
        ((node as SpecMap)?.Entries ?? []).Where(entry => !GroupAxes.HasMultiples(entry)).SelectMany(entry =>
            entry.Value is SpecMap ? ListKeys(entry.Value).Select(key => $"{entry.Key}.{key}") : [entry.Key]);
}
