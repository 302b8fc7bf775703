using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of substitute instances, such as <c>eth: [eth-storms]</c> under <c>uncertainties</c>.</summary>
/// <remarks>
/// A substitute is another instance of the scenario. It inherits the wiring, shocks and correlations of the instance
/// that it replaces.
/// </remarks>
internal sealed class SubstituteBinder(BoundScenario system, Sweep sweep, KeyReader keys)
{
    private readonly List<string> _names = [.. system.Instances.Select(i => i.Name)];

    /// <summary>Returns true if the key names an instance rather than a setting.</summary>
    public bool IsSubstitution(SpecEntry entry) => _names.Contains(entry.Key);

    /// <summary>Reads a substitution as an axis whose values are instance indices in tick order.</summary>
    /// <param name="entry">The entry to read.</param>
    /// <param name="criteria">The measures that objectives and limits use.</param>
    public Axis? ReadAxis(SpecEntry entry, IReadOnlyList<MeasureSpec> criteria)
    {
        if (keys.As<SpecList>(entry.Value, entry.Key, "a list of substitute instances") is not { } list)
        {
            return null;
        }

        if (sweep.Axes.FirstOrDefault(a => a.Target == AxisTarget.Instance && a.HasOwner(entry.Key)) is { } swept)
        {
            keys.Problems.Add(list, "CHOICE_OR_CHANCE",
                $"{swept.Name} is a decision variable, but it would have no effect when {entry.Key} is replaced");
        }

        var index = _names.IndexOf(entry.Key);
        var found = list.Items.Select(item => keys.As<SpecScalar>(item, entry.Key, "names of instances"))
            .OfType<SpecScalar>().Where(item => ValidateSubstitute(item, system.Instances[index], criteria))
            .Select(item => item.Text).ToArray();
        if (list.Items.Count == 0)
        {
            keys.Problems.Add(list, "EMPTY", $"the list of substitutes for {entry.Key} is empty");
        }

        return found.Length == 0 ? null : new Axis
        {
            Name = entry.Key, Owner = entry.Key, Target = AxisTarget.Substitute, Parameter = index, Unit = null,
            ListedLevels = [.. found.Select(n => (double)_names.IndexOf(n))], LevelLabels = found,
            Levels = found.Length,
            ExtraLabels = new Dictionary<double, string> { [index] = entry.Key },
        };
    }

    /// <summary>
    /// Checks that all substitutions can apply at once. No instance may substitute for two others, or be both a
    /// substitute and replaced. If stress cases are combinations, a replaced instance may not have uncertain
    /// parameters.
    /// </summary>
    /// <param name="map">The <c>uncertainties</c> section.</param>
    /// <param name="axes">All uncertainties.</param>
    /// <param name="isCombined">True if the stress cases are combinations of levels.</param>
    public void CheckCombinations(SpecMap map, IReadOnlyList<Axis> axes, bool isCombined)
    {
        Axis[] substitutions = [.. axes.Where(a => a.Target == AxisTarget.Substitute)];
        var ineffectiveAxes = axes.SelectMany(axis => axis.Members).Where(
            a => isCombined && a.Target == AxisTarget.Instance && substitutions.Any(p => p.Owner == a.Owner));
        foreach (var axis in ineffectiveAxes)
        {
            keys.Problems.Add(map, "CHOICE", $"{axis.Name} has no effect when {axis.Owner} is replaced; "
                + "remove design and sample, so that uncertainties are varied one at a time");
        }

        foreach (var name in substitutions.SelectMany(a => a.LevelLabels!.Append(a.Name)).GroupBy(n => n)
            .Where(n => n.Count() > 1).Select(n => n.Key))
        {
            keys.Problems.Add(map, "DUPLICATE", $"{name} is used in two substitutions; add a copy of the instance");
        }
    }

    private bool ValidateSubstitute(SpecScalar item, InstanceSpec replaced, IReadOnlyList<MeasureSpec> criteria)
    {
        if (system.Instances.FirstOrDefault(i => i.Name == item.Text) is not { } other)
        {
            WiringChecks.ReportUnknownName(keys.Problems, item, "instance", _names);
            return false;
        }

        var stage = replaced.Kind.Family.GetStage();
        var reason = other switch
        {
            _ when other == replaced => "they are the same instance",
            { Kind.IsAttack: true } =>
                "an attack cannot be a substitute; list its resources under uncertainties instead",
            _ when other.Kind.Family.GetStage() != stage =>
                $"{other.Kind.NameWithArticle} is not in the {stage.ToString().ToLowerInvariant()} stage",
            _ => FindIncompatibility(system, system.Instances, criteria, replaced.Name, other.Name),
        };
        if (reason is not null)
        {
            keys.Problems.Add(item, "WRONG_KIND", $"{other.Name} cannot replace {replaced.Name}: {reason}");
        }

        return reason is null;
    }

    /// <summary>Returns the reason why one instance cannot replace another in a configuration, or null.</summary>
    /// <param name="system">The scenario.</param>
    /// <param name="wired">The instances, with the configuration's slot assignments applied.</param>
    /// <param name="criteria">The measures that objectives and limits use.</param>
    /// <param name="replaced">The name of the replaced instance.</param>
    /// <param name="by">The name of the substitute.</param>
    public static string? FindIncompatibility(BoundScenario system, IReadOnlyList<InstanceSpec> wired,
        IReadOnlyList<MeasureSpec> criteria, string replaced, string by)
    {
        var other = wired.First(i => i.Name == by);
        bool IsReplaced(string name) => SlotNames.Find(wired, name)?.Name == replaced;
        if (wired.Any(i => i.Slots.Values.Any(s => s.Contains(replaced) && s.Contains(by))))
        {
            return "a slot already lists both";
        }

        var wiringErrors = new Wiring(Wiring.Substitute(wired, replaced, by)).Errors.Select(f => f.Message);
        var shockErrors = system.Shocks
            .Where(s => s.Targets.Any(IsReplaced) && other.Kind.FindPort(s.StressInput) is null)
            .Select(s => $"{s.Name} cannot be applied to {other.Kind.NameWithArticle}");
        var measureErrors = criteria
            .Where(m => IsReplaced(m.Slot ?? wired[m.Instance].Name) && !HasMeasure(wired, other, m))
            .Select(m => $"an objective or limit uses {m.Name}, and {by} has no such measure");
        var referenceErrors = new SubstitutedReferences(system, wired, criteria, varied: []).FindErrors((replaced, by));
        return wiringErrors.Concat(shockErrors).Concat(measureErrors).Concat(referenceErrors).FirstOrDefault();
    }

    private static bool HasMeasure(IReadOnlyList<InstanceSpec> wired, InstanceSpec other, MeasureSpec measure) =>
        measure.Figure is { } figure ? FigureBinder.HasFigure(other, figure) : HasPort(wired, other, measure);

    /// <summary>Returns true if an instance has a measure's port. For a list, it must also list the item.</summary>
    private static bool HasPort(IReadOnlyList<InstanceSpec> wired, InstanceSpec other, MeasureSpec measure) =>
        other.Kind.FindPort(measure.Port.Name) is not null
        && (measure.ListItemName is not { } listed
            || other.Slots.GetValueOrDefault(measure.Port.Route!.Slots[0], [])
                .Contains(SlotNames.Find(wired, listed)?.Name));
}
