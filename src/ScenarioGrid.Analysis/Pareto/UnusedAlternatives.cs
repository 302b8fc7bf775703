using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The instances that a sweep or a stress case can choose, and that a configuration does not use.</summary>
/// <remarks>They are simulated and may be attacked, but their losses are not those of the configuration.</remarks>
public static class UnusedAlternatives
{
    /// <summary>Returns the names of the alternatives that no protocol links to and no criterion judges.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="cell">The number of the configuration.</param>
    public static IReadOnlySet<string> Find(ScenarioPlan plan, long cell) => Find(plan, plan.Cells.Settings(cell));

    /// <summary>Returns the same for the settings of a configuration, which those of a stress case may follow.
    /// </summary>
    internal static IReadOnlySet<string> Find(ScenarioPlan plan, double[] settings)
    {
        var campaign = plan.Campaign;
        var instances = plan.WiringVariants.ResolveSlots(settings);

        // The other possible targets of an attack or a defence, and other possible clients, remain part of the system.
        static bool ChoosesTarget(Axis axis, ComponentKind owner) => owner.Family is Family.Attacks or Family.Defences
            || (axis.Target == AxisTarget.Slot && owner.IsClientSlot(axis.Field));
        bool HasAlternatives(Axis axis) => axis.Target is AxisTarget.Slot or AxisTarget.Substitute
            && !instances.Any(spec => axis.HasOwner(spec.Name) && ChoosesTarget(axis, spec.Kind));
        var unused = campaign.Sweep.Axes.Concat(campaign.StressCases.Axes).Where(HasAlternatives)
            .SelectMany(axis => axis.ExtraLabels.Values.Concat(axis.LevelLabels ?? []).Except([axis.Owner]))
            .ToHashSet();
        var judged = campaign.CriterionStatistics()
            .SelectMany(criterion => campaign.Measures[criterion.Measure].GetMeasuredTerms(criterion.Measure))
            .Select(term => campaign.Measures[term]);
        int GetOwner(MeasureSpec measure) =>
            measure.Slot is null ? measure.Instance : plan.WiringVariants.ResolveMeasure(measure, settings).Instance;
        unused.ExceptWith(judged.Select(measure => instances[GetOwner(measure)].Name));

        // Being the target of an attack does not count as being used.
        var users = instances.Where(spec => !spec.Kind.IsAttack);
        unused.ExceptWith(users.SelectMany(spec => spec.Slots.Values).SelectMany(names => names));
        return unused;
    }
}
