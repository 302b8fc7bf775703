using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The warning about stress on a market, venue, oracle or owner to which no result is connected.</summary>
/// <remarks>A configuration passes such a stress without having been tested by it.</remarks>
internal static class UnusedStressChecks
{
    /// <summary>Reports each unused instance that is the target of a shock or of a stress case.</summary>
    public static void Warn(Campaign campaign, BoundScenario system, DiagnosticBag problems)
    {
        var stressCases = campaign.StressCases;
        var hasVariableWiring = campaign.Sweep.Axes.Concat(stressCases.Axes)
            .Any(axis => axis.Target is AxisTarget.Slot or AxisTarget.Substitute);
        if (hasVariableWiring || campaign.Limits.Count == 0)
        {
            return;
        }

        var uncertain = stressCases.Axes.Where(axis => axis.Target == AxisTarget.Instance).SelectMany(a => a.Members);
        var stressed = campaign.Shocks.SelectMany(shock => shock.Targets).Concat(uncertain.Select(axis => axis.Owner));
        var unused = campaign.Instances.Select(spec => spec.Name).Except(FindUsed(campaign));
        foreach (var instance in unused.Intersect(stressed))
        {
            problems.WarnAbout(system.Locations[instance], "NO_EFFECT", instance, name =>
                $"the stress on {name} tests nothing, because no protocol, limit or objective uses {name}; "
                + "connect it, or remove it and its stress");
        }
    }

    /// <summary>Returns true for a source of prices, and for an owner that has no funds of its own to lose.</summary>
    private static bool ServesOthers(InstanceSpec instance) =>
        instance.Kind.Family is Family.Markets or Family.Venues or Family.Oracles
        || (instance.Kind.Family == Family.Governance && !instance.Kind.Ports.Any(port => port.IsLoss));

    /// <summary>Returns the protocols, the instances that are judged, and all that these reach through slots.</summary>
    private static HashSet<string> FindUsed(Campaign campaign)
    {
        var judged = campaign.Limits.Select(limit => limit.Measure)
            .Concat(campaign.Objectives.Select(objective => objective.Measure))
            .SelectMany(measure => campaign.Measures[measure].GetMeasuredTerms(measure))
            .Select(measure => campaign.Measures[measure].Instance).ToHashSet();
        var roots = campaign.Instances.Where((instance, index) => judged.Contains(index) || !ServesOthers(instance));
        var slots = campaign.Instances.ToLookup(instance => instance.Name, instance => instance.Slots.Values);
        return Graph.Reach(
            roots.Select(instance => instance.Name),
            name => slots[name].SelectMany(lists => lists).SelectMany(targets => targets));
    }
}
