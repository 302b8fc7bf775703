using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds common shocks that a passing scenario does not contain.</summary>
/// <remarks>A break-even severity only scales the shocks that the scenario already has.</remarks>
internal sealed class MissingStressRule : IFindingRule
{
    private static readonly CommonShock[] CommonShocks =
    [
        new(WellKnownNames.Kinds.ChainHalt, [Family.Chains, Family.Rollups], FindingCode.NoChainHalt),
        new(WellKnownNames.Kinds.LiquidityFlight, [Family.Venues], FindingCode.NoLiquidityFlight),
    ];

    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        if (context.Frontier.Recommendation is not { Passes: true } || campaign.Limits.Count == 0)
        {
            return [];
        }

        return
            from common in CommonShocks
            where campaign.Shocks.All(shock => shock.Kind.Name != common.Kind)
            from instance in campaign.Instances
            where common.Families.Contains(instance.Kind.Family)
            select new Finding(common.Code, FindingSeverity.Warning) { Subject = instance.Name };
    }

    /// <summary>A kind of shock, the families of components that it applies to, and the finding if it is
    /// absent.</summary>
    private sealed record CommonShock(string Kind, Family[] Families, FindingCode Code);
}
