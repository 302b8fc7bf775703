using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires the oracle in the slot "feed" to report the price of the instance's own market.</summary>
internal sealed class FeedPricesMarketAttribute : ConsistencyRuleAttribute
{
    private const string FeedSlot = "feed";

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var market = instance.GetTargets(WellKnownNames.Slots.Market)[0];
        foreach (var other in FindMarkets(instance, FeedSlot).Where(priced => priced != market))
        {
            yield return (FeedSlot, $"its feed prices {other.Name}, but it is read as the price of {market.Name}; "
                + $"name an oracle of {market.Name}, such as a twap-oracle on its pool");
        }
    }
}
