using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds pools that recover in one block by default, in a passing scenario with liquidations.</summary>
/// <remarks>This default is the most favourable value. Stress cases that a campaign declares replace the default ones,
/// which vary it, and a default stress case that fails does not change the status.</remarks>
internal sealed class InstantRefillRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        var passing = context.AssessedCells.Where(cell => cell.Passes).ToList();
        if (passing.Count == 0 || campaign.Limits.Count == 0
            || !campaign.Instances.Any(instance => instance.Kind.Family is Family.Lending or Family.Margin))
        {
            return [];
        }

        var areCasesConclusive = campaign.StressCases.IsUserDefined
            || passing.TrueForAll(cell => cell.PassedCaseCount == cell.StressCases.Count);
        List<Axis> tested =
        [
            .. campaign.Sweep.Axes.Where(axis => axis.IsSwept),
            .. areCasesConclusive ? campaign.StressCases.Axes : [],
            .. campaign.Assumptions,
        ];
        return
            from pool in campaign.Instances
            where HasInstantDefault(pool) && !tested.Exists(axis => VariesRefillTime(axis, pool))
            select new Finding(FindingCode.InstantRefill, FindingSeverity.Warning) { Subject = pool.Name };
    }

    private static bool HasInstantDefault(InstanceSpec pool)
    {
        var refillTime = pool.Kind.IndexOf(WellKnownNames.Parameters.RefillTime);
        var arbitrage = pool.Kind.IndexOf(WellKnownNames.Parameters.Arbitrage);
        return refillTime >= 0 && pool.Values[refillTime] == 0
            && !pool.WrittenParameters.Contains(WellKnownNames.Parameters.RefillTime)
            && (arbitrage < 0 || pool.Values[arbitrage] != 0);
    }

    private static bool VariesRefillTime(Axis axis, InstanceSpec pool) =>
        axis.Field == WellKnownNames.Parameters.RefillTime
        && (axis.Owner == pool.Name || axis.Target == AxisTarget.SlotParameter);
}
