using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Fills a slot with every lender or exchange whose collateral includes the token of the owner's market.
/// </summary>
internal sealed class DefaultsToLendersOfTokenAttribute(string slot) : SlotDefaultAttribute(slot)
{
    public override bool Includes(IWiredInstance owner, IWiredInstance candidate)
    {
        var routers = ListSlots(candidate, PledgeSlots.GetRouter(candidate.Kind));
        var collaterals = routers.SelectMany(router => FindMarkets(candidate, router));
        return collaterals.Intersect(owner.GetTargets(WellKnownNames.Slots.Market)).Any();
    }
}
