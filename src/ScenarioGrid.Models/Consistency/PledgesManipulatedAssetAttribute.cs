using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires that a manipulator's target does not price another asset than the one that it pledges.</summary>
internal sealed class PledgesManipulatedAssetAttribute : ConsistencyRuleAttribute
{
    private const string LenderSlot = "lending";

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (instance.GetTargets(LenderSlot) is not [var lender] || instance.GetTargets("target") is not [var target]
            || lender.GetTargets(PledgeSlots.GetOracle(lender.Kind)).Contains(target))
        {
            yield break;
        }

        if (FindMarkets(instance, "target") is [var manipulated, ..]
            && FindMarkets(lender, PledgeSlots.GetRouter(lender.Kind)) is [var collateral, ..]
            && !ShareUnderlying(manipulated, collateral))
        {
            yield return (LenderSlot,
                $"{target.Name} prices {manipulated.Name}, but {lender.Name} lends against {collateral.Name}; "
                + $"name a lender of {manipulated.Name}, or remove '{LenderSlot}'");
        }

        var pricing = lender.Kind.Data.OfType<PositionBook>().FirstOrDefault()?.Pricing;
        bool IsPriced(string factor) => lender.GetTargets($"{FactorPricing.OraclesKey}.{factor}").Contains(target);
        if (pricing is { AttackAsset: { } pledged } && pricing.Factors.FirstOrDefault(IsPriced) is { } priced)
        {
            yield return (LenderSlot,
                $"{target.Name} prices {priced} at {lender.Name}, but attackers pledge {pledged}; "
                + $"set {FactorPricing.AttackAssetKey} to an asset that follows {priced}, or remove '{LenderSlot}'. "
                + "A cheap loan of the manipulated asset is not simulated, but 'exposure' lists its route");
        }
    }
}
