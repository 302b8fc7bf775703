using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds price jumps that fade in a passing scenario with a lender.</summary>
/// <remarks>Open accounts are valued at the end of a run. After a recovery, a lender whose keepers failed to act can
/// therefore show less bad debt than one whose keepers acted.</remarks>
internal sealed class PriceRecoveryRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        if (context.Reported is not { Passes: true } || campaign.Limits.Count == 0
            || campaign.Instances.All(instance => instance.Kind.Family != Family.Lending))
        {
            return [];
        }

        return
            from shock in campaign.Shocks
            where shock.Kind.Name == WellKnownNames.Kinds.PriceJump
            let halfLife = shock.Values[shock.Kind.IndexOf(WellKnownNames.Parameters.Recovery)]
            where halfLife > 0
            select new Finding(FindingCode.PriceRecovers, FindingSeverity.Warning) { Subject = shock.Name }
                .With("halfLife", halfLife);
    }
}
