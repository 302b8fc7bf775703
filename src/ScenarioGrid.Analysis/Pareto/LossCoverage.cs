using System.Reflection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The test of whether any limit bounds a loss. See <see cref="BorneByAttribute.CoveredBy"/>.</summary>
internal static class LossCoverage
{
    /// <summary>Returns true if a limit contains a measure, or another one that covers it.</summary>
    public static bool IsLimited(Campaign campaign, MeasureSpec measure)
    {
        var covering = measure.Port.Property.GetCustomAttribute<BorneByAttribute>()?.CoveredBy ?? [];
        return GetLimitedPorts(campaign, campaign.Instances[measure.Instance])
            .Any(port => port == measure.Port.Name || covering.Contains(port));
    }

    private static IEnumerable<string> GetLimitedPorts(Campaign campaign, InstanceSpec owner)
    {
        static bool Uses(InstanceSpec user, InstanceSpec used) => user.Slots.Values.Any(s => s.Contains(used.Name));
        var terms = campaign.Limits.SelectMany(campaign.GetTerms);
        return
            from term in terms
            let measure = campaign.Measures[term]
            let other = campaign.Instances[measure.Instance]
            where other == owner || Uses(other, owner) || Uses(owner, other)
            select (other == owner ? "" : "linked.") + measure.Port.Name;
    }
}
