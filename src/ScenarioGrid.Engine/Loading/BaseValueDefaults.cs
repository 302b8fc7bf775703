using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The defaults of parameters that have a <see cref="DefaultsToBaseValueAttribute"/>.</summary>
internal static class BaseValueDefaults
{
    /// <summary>Stores the base value of its source in each such parameter that the campaign does not set.</summary>
    public static void Apply(SpecMap root, BoundScenario system, ValueReader values)
    {
        foreach (var instance in system.Instances)
        {
            var kind = instance.Kind;
            foreach (var (index, parameter) in kind.Parameters.Index())
            {
                if (parameter is { DefaultSource: { } name, ExclusionReason: null }
                    && instance.Values[index] == parameter.Default)
                {
                    var source = kind.IndexOf(name);
                    var node = CampaignFile.FindCurrent(root, $"{instance.Name}.{name}");
                    var current = node is null ? null : values.Read(node, kind.Parameters[source]);
                    instance.Values[index] = current ?? instance.Values[source];
                }
            }
        }
    }

    /// <summary>
    /// Returns the settings that keep these parameters as they were before overrides changed their sources. Only the
    /// changed text reaches run folders and clusters, so it must state the original values.
    /// </summary>
    /// <param name="original">The campaign's tree without the overrides.</param>
    /// <param name="changed">The tree with the overrides.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <returns>The values to add, by their path in the tree.</returns>
    public static Dictionary<string, SpecNode> Preserve(SpecMap original, SpecMap changed, ComponentCatalog catalog)
    {
        var settings = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
        foreach (var entry in (Find(changed, "scenario", "instances") as SpecMap)?.Entries ?? [])
        {
            if (FindUnchangedKind(original, entry, catalog) is not { } kind)
            {
                continue;
            }

            var hasData = kind.DataInputs.Any(input => Find(entry.Value, input.Name) is not null);
            foreach (var parameter in kind.Parameters.Where(p => FollowsBaseValue(p, hasData)))
            {
                var source = kind.Parameters[kind.IndexOf(parameter.DefaultSource!)];
                var before = GetBaseValue(original, entry.Key, source);
                var written = Find(entry.Value, parameter.Name);
                var isUnset = written is null
                    || (written is SpecScalar { Text: Quantity.NoneText } && parameter.Default is Quantity.None);
                if (isUnset && before.Text != GetBaseValue(changed, entry.Key, source).Text)
                {
                    settings[$"scenario.instances.{entry.Key}.{parameter.Name}"] = before;
                }
            }
        }

        return settings;
    }

    /// <summary>Returns true if a parameter takes a base value. Hidden ones describe input data.</summary>
    private static bool FollowsBaseValue(ParameterInfo parameter, bool hasData) =>
        parameter.DefaultSource is not null && (hasData ? parameter.FollowsBaseValueWithData : !parameter.IsHidden);

    /// <summary>Returns the kind of an instance that had the same kind before, or null.</summary>
    private static ComponentKind? FindUnchangedKind(SpecMap original, SpecEntry instance, ComponentCatalog catalog)
    {
        var name = (Find(instance.Value, "kind") as SpecScalar)?.Text;
        var nameBefore = (Find(original, "scenario", "instances", instance.Key, "kind") as SpecScalar)?.Text;
        return name is not null && name == nameBefore ? catalog.Components.GetValueOrDefault(name) : null;
    }

    private static SpecScalar GetBaseValue(SpecMap root, string instance, ParameterInfo source)
    {
        var written = CampaignFile.FindCurrent(root, $"{instance}.{source.Name}")
            ?? Find(root, "scenario", "instances", instance, source.Name);
        SpecScalar Create(string text) =>
            new(null, "", root.File, root.Line, root.Column, text, isPlain: true, textColumn: 0);
        if (source.Choices is { } choices)
        {
            var choice = written is SpecScalar { Text: var name } ? choices.ToList().IndexOf(name) : source.Default;
            return Create(choice.ToString(CultureInfo.InvariantCulture));
        }

        return written as SpecScalar ?? Create(
            source.Default is Quantity.None ? Quantity.NoneText : QuantityFormat.Exact(source.Default, source.Unit!));
    }

    private static SpecNode? Find(SpecNode? node, params ReadOnlySpan<string> keys)
    {
        foreach (var key in keys)
        {
            node = node is SpecMap map && map.TryGet(key, out var child) ? child : null;
        }

        return node;
    }
}
