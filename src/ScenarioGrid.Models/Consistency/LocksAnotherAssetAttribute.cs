using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Forbids a bridge to lock a token that it issues, or one that is pegged to such a token.</summary>
internal sealed class LocksAnotherAssetAttribute : ConsistencyRuleAttribute
{
    private const string Market = WellKnownNames.Slots.Market;

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var lockedAssets = FindMarkets(instance, Market).SelectMany(FindPegChain);
        foreach (var token in lockedAssets.Where(asset => asset.GetTargets("bridge").Contains(instance)))
        {
            var remedy = FindPegChain(token) is [_, var underlying, ..]
                ? $"set 'market: {underlying.Name}'"
                : "leave it out if the bridge locks dollars";
            yield return (Market, $"the bridge issues {token.Name}, so that token cannot also back it; market names "
                + $"the locked asset, so {remedy}");
        }
    }
}
