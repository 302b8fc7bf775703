using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the section <c>assumptions</c>, which lists other plausible values of inputs.</summary>
internal sealed class AssumptionBinder(BoundScenario system, KeyReader keys, ValueReader values)
{
    /// <summary>The name of the section.</summary>
    public const string Key = "assumptions";

    /// <summary>The largest number of values in the section.</summary>
    private const int MaxValues = 100;

    /// <summary>Returns one axis per input, with the values to try as its levels.</summary>
    /// <param name="root">The campaign's tree.</param>
    /// <param name="sweep">The sweep, including the settings that only presets change.</param>
    /// <param name="stressCases">The stress cases.</param>
    /// <param name="hasLimits">True if the campaign has a limit.</param>
    public List<Axis> Read(SpecMap root, Sweep sweep, StressCaseSet stressCases, bool hasLimits)
    {
        if (keys.OptionalMap(root, Key) is not { } map)
        {
            return [];
        }

        var axes = new SweepBinder(system, keys, values).ReadAxes(map, []);
        if (axes.Sum(axis => (long)axis.Levels) > MaxValues)
        {
            keys.Problems.Add(map, "RANGE", $"assumptions has more than {MaxValues} values; list fewer");
            return [];
        }

        if (axes.Count > 0 && !hasLimits)
        {
            keys.Problems.Warn(map, "NO_EFFECT", "assumptions has no effect without a limit; add one");
            return [];
        }

        IEnumerable<string> GetKeys(Axis axis) => CampaignInputs.GetKeys(system.Instances, sweep, axis);
        SpecNode Locate(Axis axis) => map.Entries.First(entry => entry.Key == axis.Name).Value;

        // A level that is set through a slot would replace the assumption in every stress case.
        foreach (var stressed in stressCases.Axes.Where(axis => axis.Target == AxisTarget.SlotParameter))
        {
            foreach (var axis in axes.Where(axis => GetKeys(stressed).Any(axis.Sets)))
            {
                keys.Problems.Add(Locate(axis), "CHOICE", $"{axis.Name} is also set by {stressed.Name} under "
                    + $"uncertainties; write {axis.Name} in both sections");
            }
        }

        var groups = new GroupAxes(system, keys.Problems);
        axes.ForEach(groups.RequireBaseValue);
        groups.RejectOverlaps(axes, sweep);
        var varied = sweep.Axes.SelectMany(GetKeys).ToHashSet(StringComparer.Ordinal);
        return axes.FindAll(axis => IsUsable(Locate(axis), axis, varied))
            .ConvertAll(axis => axis with { Group = axis.Group?.Where(m => !varied.Contains(m.Name)).ToArray() });
    }

    private bool IsUsable(SpecNode node, Axis axis, HashSet<string> varied)
    {
        if (axis.Target is not (AxisTarget.Instance or AxisTarget.Shock))
        {
            keys.Problems.Add(node, "CHOICE", $"{axis.Name} is not a parameter that an instance, attack or shock "
                + "has under its own name; move it under uncertainties");
            return false;
        }

        // These are not errors, so that a command can vary or set the input without editing the section.
        if (axis.Members.All(member => varied.Contains(member.Name)))
        {
            keys.Problems.Warn(node, "NO_EFFECT", $"{axis.Name} is already varied by the sweep or the presets, "
                + "so this entry has no effect; remove it");
            return false;
        }

        foreach (var member in axis.Members.Where(member => varied.Contains(member.Name)))
        {
            keys.Problems.Warn(node, "NO_EFFECT", $"{member.Name} is already varied by the sweep or the presets, "
                + "so this entry applies only to the other members; narrow the pattern");
        }

        var value = system.GetBaseValue(axis);
        if (Enumerable.Range(0, axis.Levels).All(level => Axis.IsSame(axis.Value(level), value)))
        {
            keys.Problems.Warn(node, "NO_EFFECT",
                $"{axis.Name} already has this value, so this entry has no effect; list another value");
            return false;
        }

        return true;
    }
}
