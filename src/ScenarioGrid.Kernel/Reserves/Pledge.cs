using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The deposit of one account in one asset, in dollars.</summary>
/// <param name="Account">The account.</param>
/// <param name="Total">The values of the whole account.</param>
/// <param name="Value">The deposit.</param>
/// <param name="DebtBacked">The account's debt times the deposit's share of its collateral.</param>
/// <param name="Bonus">The liquidation bonus on the deposit.</param>
public sealed record Pledge(BookAccount Account, AccountValue Total, double Value, double DebtBacked, double Bonus)
{
    /// <summary>Returns the deposits in an asset, in the order of the accounts.</summary>
    public static IEnumerable<Pledge> Find(PositionBook book, int asset)
    {
        var prices = book.GetPrices();
        foreach (var account in book.Accounts)
        {
            foreach (var holding in account.Holdings.Where(holding => holding.Asset == asset && holding.Supplied > 0))
            {
                var total = book.Evaluate(account, prices);
                var value = holding.Supplied * prices[asset];
                var share = book.Assets[asset].IsPledged(holding.Threshold) ? value / total.Pledged : 0;
                yield return new Pledge(account, total, value, total.Debt * share, book.GetBonus(holding));
            }
        }
    }
}
