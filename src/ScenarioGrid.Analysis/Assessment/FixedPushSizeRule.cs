using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>
/// Warns if a configuration passes, but an oracle attack tries only one size of price manipulation (push). A different
/// size might succeed.
/// </summary>
internal sealed class FixedPushSizeRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        if (context.Reported is not { Passes: true } || campaign.Limits.Count == 0)
        {
            yield break;
        }

        foreach (var attack in campaign.Instances.Where(instance => HasFixedSize(campaign, instance)))
        {
            yield return new Finding(FindingCode.FixedPushSize, FindingSeverity.Warning) { Subject = attack.Name };
        }
    }

    private static bool HasFixedSize(Campaign campaign, InstanceSpec instance)
    {
        var sizing = instance.Kind.IndexOf(WellKnownNames.Parameters.Sizing);
        if (!instance.Kind.IsAttack || sizing < 0)
        {
            return false;
        }

        var isVaried = campaign.Sweep.Axes.Concat(campaign.StressCases.Axes)
            .Any(axis => axis.Name == $"{instance.Name}.{WellKnownNames.Parameters.Sizing}");
        var choices = instance.Kind.Parameters[sizing].Choices;
        return !isVaried && choices?[(int)instance.Values[sizing]] == "fixed";
    }
}
