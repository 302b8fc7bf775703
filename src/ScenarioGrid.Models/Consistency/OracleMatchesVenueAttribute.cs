using static ScenarioGrid.Kernel.Components.WellKnownNames;
using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires an oracle to price the token that is sold, or an asset with the same peg and price.</summary>
internal sealed class OracleMatchesVenueAttribute : ConsistencyRuleAttribute
{
    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var pairs = ListSlots(instance, Slots.Oracle).Zip(ListSlots(instance, Slots.Router)).ToList();
        if (instance.GetTargets(Slots.CollateralOracle).Count > 0)
        {
            pairs.Add((Slots.CollateralOracle, Slots.CollateralRouter));
        }

        foreach (var (oracleSlot, routerSlot) in pairs)
        {
            var errors = FindMarkets(instance, routerSlot).SelectMany(sold => Compare(instance, oracleSlot, sold));
            foreach (var error in errors)
            {
                yield return (oracleSlot, error);
            }
        }
    }

    private static IEnumerable<string> Compare(IWiredInstance owner, string oracleSlot, IWiredInstance sold)
    {
        var oracle = owner.GetTargets(oracleSlot)[0];
        var fixedPrice = oracle.FindValue("price");
        foreach (var priced in FindMarkets(owner, oracleSlot))
        {
            // A sale of the underlying in place of the pegged token would hide every loss from a depeg.
            var sellsUnderlying = FindPegChain(priced).IndexOf(sold) > 0;
            if (sellsUnderlying || !ShareUnderlying(priced, sold))
            {
                yield return $"the oracle '{oracle.Name}' prices {priced.Name}, but the venue trades {sold.Name}; "
                    + "connect both to one market, or the oracle to the underlying of the token that is traded";
            }

            var start = fixedPrice < Quantity.None ? fixedPrice : priced.FindValue("spot");
            if (start is { } price && sold.FindValue("spot") is { } spot && PricesDiffer(price, spot))
            {
                yield return $"the oracle '{oracle.Name}' starts at {FormatDollars(price)}, but the venue trades "
                    + $"{sold.Name} at {FormatDollars(spot)}; correct the oracle, or the spot (and any par) of "
                    + $"{sold.Name}, and use a shock to change a price";
            }
        }
    }
}
