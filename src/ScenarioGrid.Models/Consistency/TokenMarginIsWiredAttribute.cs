using ScenarioGrid.Models.Margin.Parts;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires an exchange to state the oracle, the venue and the amount of its token margin together.</summary>
internal sealed class TokenMarginIsWiredAttribute : ConsistencyRuleAttribute
{
    private const string Share = "collateralShare";

    private static readonly string[] TokenSlots = [Slots.CollateralOracle, Slots.CollateralRouter];

    private static readonly string[] Terms = ["collateralHaircut", "collateralCap", "collateralMaxSlippage"];

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var missing = Array.FindAll(TokenSlots, slot => instance.GetTargets(slot).Count == 0);
        var isInBook = instance.Parameters is ClearingHouseParameters { Positions.HasTokenCollateral: true };
        if (missing.Length == 0)
        {
            const string Advice = "the exchange takes a token as margin, but no account holds any; state the share of "
                + $"the margin that is posted in it, as in '{Share}: 30 %', or 0 % for a new listing";
            return isInBook || instance.IsStated(Share) ? [] : [(Slots.CollateralOracle, Advice)];
        }

        var causes = TokenSlots.Except(missing).Concat(Terms.Where(instance.IsStated)).ToList();
        causes.AddRange(instance.FindValue(Share) > 0 ? [Share] : []);
        causes.AddRange(isInBook ? ["positions"] : []);
        var remedy = string.Join(" and ", missing.Select(slot => $"'{slot}: NAME'"));
        return causes.Take(1).Select(key =>
            (key, $"{key} refers to margin in a token, which needs an oracle and a venue; add {remedy}"));
    }
}
