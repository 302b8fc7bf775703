using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The check of each kind's <see cref="ConsistencyRuleAttribute"/>.</summary>
/// <remarks>
/// It covers the first configuration, the current one, the presets, and each level of each swept or uncertain setting.
/// </remarks>
internal static class ContradictionChecks
{
    /// <summary>Reports only the first contradiction, because one mistake often causes several.</summary>
    public static void Check(BoundScenario system, Sweep sweep, StressCaseSet stressCases, DiagnosticBag problems)
    {
        Axis[] axes = [.. sweep.Axes, .. stressCases.Axes];
        var ruled = system.Instances.Where(instance => instance.Kind.ConsistencyRules.Count > 0).ToList();
        foreach (var (label, settings) in ListVariants(axes, sweep, stressCases))
        {
            var views = Configure(system.Instances, axes, settings);
            foreach (var instance in ruled)
            {
                var errors = instance.Kind.ConsistencyRules.SelectMany(rule => rule.Check(views[instance.Name]));
                if (errors.ToList() is [var (key, message), ..])
                {
                    var map = system.Locations[instance.Name];
                    var place = map.TryGetNested(key, out var node) ? node : map;
                    problems.Add(place, "CONTRADICTION", $"{instance.Name}{label}: {message}");
                    return;
                }
            }
        }
    }

    private static IEnumerable<(string Label, double[] Settings)> ListVariants(
        Axis[] axes, Sweep sweep, StressCaseSet stressCases)
    {
        double[] first = [.. sweep.Axes.Select(axis => axis.Value(0)), .. stressCases.BaseValues];
        yield return ("", first);
        foreach (var cell in sweep.ExtraCells)
        {
            yield return (" in a preset or the current configuration", [.. cell, .. stressCases.BaseValues]);
        }

        foreach (var (index, axis) in axes.Index())
        {
            foreach (var value in axis.ListedLevels ?? [axis.From, axis.To])
            {
                double[] settings = [.. first];
                settings[index] = value;
                yield return ($" with {axis.Text(value)}", settings);
            }
        }
    }

    private static Dictionary<string, WiredInstance> Configure(
        IReadOnlyList<InstanceSpec> instances, Axis[] axes, double[] settings)
    {
        var byTarget = Axis.Assign(axes, settings).ToLookup(setting => setting.Axis.Target);
        var slots = byTarget[AxisTarget.Slot]
            .SelectMany(slot => SlotAssignment.List(slot.Axis, slot.Value, instances)).ToList();
        var wired = slots.Count > 0 ? SlotNames.Resolve(instances, slots) : instances;
        var views = WiredInstance.Connect(wired);
        foreach (var (axis, value) in byTarget[AxisTarget.Instance].Concat(byTarget[AxisTarget.SlotParameter]))
        {
            var owner = axis.Target == AxisTarget.Instance ? axis.Owner : SlotNames.Find(wired, axis.Owner)?.Name;
            if (owner is not null)
            {
                views[owner].Vary(axis.Field, value);
            }
        }

        return views;
    }
}
