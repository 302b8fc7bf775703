namespace ScenarioGrid.Models.Consistency;

/// <summary>Forbids a chain to state a constant price for its native token in addition to a market.</summary>
internal sealed class HasOneNativePriceAttribute : ConsistencyRuleAttribute
{
    private const string NativePrice = "nativePrice";

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (instance.IsStated(NativePrice) && instance.GetTargets(WellKnownNames.Slots.Market) is [var market])
        {
            yield return (NativePrice, $"the market '{market.Name}' already prices the native token; remove either "
                + "'nativePrice' or 'market'");
        }
    }
}
