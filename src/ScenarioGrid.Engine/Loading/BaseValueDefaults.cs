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
                    && instance.Values[index] is Quantity.None)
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

            foreach (var parameter in kind.Parameters.Where(p => p.DefaultSource is not null))
            {
                var source = kind.Parameters[kind.IndexOf(parameter.DefaultSource!)];
                var before = GetBaseValue(original, entry.Key, source);
                var isUnset = Find(entry.Value, parameter.Name) is null or SpecScalar { Text: Quantity.NoneText };
                if (isUnset && before.Text != GetBaseValue(changed, entry.Key, source).Text)
                {
                    settings[$"scenario.instances.{entry.Key}.{parameter.Name}"] = before;
                }
            }
        }

        return settings;
    }

    /// <summary>Returns the kind of an instance that has no input data and had the same kind before, or null.</summary>
    private static ComponentKind? FindUnchangedKind(SpecMap original, SpecEntry instance, ComponentCatalog catalog)
    {
        var name = (Find(instance.Value, "kind") as SpecScalar)?.Text;
        var nameBefore = (Find(original, "scenario", "instances", instance.Key, "kind") as SpecScalar)?.Text;
        var kind = name is not null && name == nameBefore ? catalog.Components.GetValueOrDefault(name) : null;
        return kind?.DataInputs.All(input => Find(instance.Value, input.Name) is null) == true ? kind : null;
    }

    private static SpecScalar GetBaseValue(SpecMap root, string instance, ParameterInfo source)
    {
        var written = CampaignFile.FindCurrent(root, $"{instance}.{source.Name}")
            ?? Find(root, "scenario", "instances", instance, source.Name);
        var defaultText = QuantityFormat.Exact(source.Default, source.Unit!);
        return written as SpecScalar
            ?? new SpecScalar(null, "", root.File, root.Line, root.Column, defaultText, isPlain: true, textColumn: 0);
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
