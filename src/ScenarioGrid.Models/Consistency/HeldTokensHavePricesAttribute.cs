using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires a stated price for each market of which a fund holds a number of tokens.</summary>
/// <remarks>A market's default price is arbitrary, unless the token is pegged to the dollar.</remarks>
internal sealed class HeldTokensHavePricesAttribute : ConsistencyRuleAttribute
{
    private const string Spot = WellKnownNames.Parameters.Spot;

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var assets = instance.Kind.Data.OfType<FundHoldings>().SelectMany(holdings => holdings.Assets);
        var counted = assets.Where(asset => asset.Amount > 0).Select(asset => asset.Name)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (var market in FindMarkets(instance, WellKnownNames.Slots.Venues))
        {
            var followsDollar = IsPegged(market) && FindPegChain(market).Count == 1;
            if (counted.Contains(market.Name) && !market.IsStated(Spot) && !followsDollar)
            {
                yield return ("holdings", $"it holds a number of {market.Name} tokens, but that market has only a "
                    + $"default price; set {market.Name}.{Spot}, or give the holding in the column value_usd");
            }
        }
    }
}
