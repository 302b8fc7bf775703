using System.Runtime.CompilerServices;
using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires the loans of all lenders against a token to be worth no more than its stated supply.</summary>
/// <remarks>The debt is a lower bound of the collateral that holds for any solvent book under any terms.</remarks>
internal sealed class LoansFitSupplyAttribute : ConsistencyRuleAttribute
{
    /// <summary>The markets of each lender's collateral. Every token asks for those of every lender.</summary>
    private static readonly ConditionalWeakTable<IWiredInstance, List<IWiredInstance>> Collateral = [];

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (!instance.IsStated("supply"))
        {
            yield break;
        }

        var lenders = instance.ListSystem().Where(other => LendsAgainst(other, instance)).ToList();
        var debt = lenders.Sum(lender => lender.FindValue("debt").GetValueOrDefault());

        // Loans may date from before a discount, so the supply is valued at par.
        var supplyValue = (instance.FindValue("supply") * instance.FindValue("par")).GetValueOrDefault();
        if (debt > supplyValue)
        {
            var names = string.Join(" and ", lenders.Select(lender => $"'{lender.Name}'"));
            yield return ("supply", $"the debt of {names} needs collateral of more than "
                + $"{FormatDollars(Math.Round(debt))}, but the token's whole supply is worth "
                + $"{FormatDollars(Math.Round(supplyValue))}; lower the debt, or correct its supply, spot and par");
        }
    }

    /// <remarks>The debt of a book is not stated, and may rest on other collateral.</remarks>
    private static bool LendsAgainst(IWiredInstance lender, IWiredInstance token) =>
        lender.FindValue("debt") is not null && Collateral.GetValue(lender, FindCollateral) is [var only]
        && only == token && lender.IsStated("debt");

    private static List<IWiredInstance> FindCollateral(IWiredInstance lender) =>
        [.. FindMarkets(lender, WellKnownNames.Slots.Router).Distinct()];
}
