using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires a pegged token's spot and par to describe the same token.</summary>
/// <remarks>A token may start at any discount if the campaign states both prices.</remarks>
internal sealed class StartsNearParAttribute : ConsistencyRuleAttribute
{
    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var spot = instance.FindValue("spot").GetValueOrDefault();
        var par = instance.FindValue("par").GetValueOrDefault();
        var isStatedDiscount = spot < par && instance.IsStated("spot") && instance.IsStated("par");
        if (PricesDiffer(spot, par) && !isStatedDiscount)
        {
            yield return ("spot", $"the token starts at a spot of {FormatDollars(spot)}, but reverts to a par of "
                + $"{FormatDollars(par)}; set both to the price of one token");
        }
    }
}
