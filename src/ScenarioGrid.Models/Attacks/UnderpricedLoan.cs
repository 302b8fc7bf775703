using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Attacks;

/// <summary>A loan of assets whose oracle an attacker has pushed down, against collateral that it abandons.</summary>
/// <remarks>
/// <para>The lender's oracle shows T times the fair price. For each asset, at its highest LTV:</para>
/// <code>
/// collateral = lendable amount * T / LTV
/// gain       = max(lendable amount - collateral, 0)
/// </code>
/// <para>Supply caps of the collateral are ignored, so the gain is an upper bound.</para>
/// </remarks>
internal sealed class UnderpricedLoan
{
    private readonly List<(double Lendable, double LoanToValue)> _assets;
    private readonly double _passThrough;

    private UnderpricedLoan(List<(double Lendable, double LoanToValue)> assets, double passThrough)
    {
        _assets = assets;
        _passThrough = passThrough;
    }

    /// <summary>Returns the loan, or null if none of the assets can be borrowed against another asset.</summary>
    /// <param name="book">The lender's book.</param>
    /// <param name="isPriced">Returns true for the assets that the oracle prices.</param>
    /// <param name="passThrough">The share of the push that the lender's oracle follows.</param>
    public static UnderpricedLoan? Find(PositionBook book, Func<BookAsset, bool> isPriced, double passThrough)
    {
        var reserves = BookReserves.Get(book);
        var byIsPriced = reserves.All.ToLookup(reserve => isPriced(reserve.Asset));
        var collaterals = byIsPriced[false].Where(reserve => !reserve.Asset.IsFrozen).ToList();
        List<(double, double)> assets = [];
        foreach (var debt in byIsPriced[true])
        {
            // Without a figure for the cash, all deposits may be lendable.
            var tokens = reserves.GetLendable(debt.Index);
            var lendable = (tokens < Quantity.None ? tokens : debt.Supplied) * debt.Asset.Price;
            var ltv = collaterals.Select(pledged => reserves.GetMaxLtv(pledged.Index, debt.Index)).Append(0).Max();
            if (lendable > 0 && ltv > 0)
            {
                assets.Add((lendable, ltv));
            }
        }

        return assets.Count > 0 ? new UnderpricedLoan(assets, passThrough) : null;
    }

    /// <summary>Returns the gain and the collateral in dollars, if the pushed oracle shows a multiple.</summary>
    public (Vec Gain, Vec Collateral) Evaluate(Vec multiple)
    {
        var lenderMultiple = 1 + _passThrough * (multiple - 1);
        var gain = Vec.Zero;
        var collateral = Vec.Zero;
        foreach (var (lendable, loanToValue) in _assets)
        {
            var pledged = lendable * lenderMultiple / loanToValue;
            gain += Vec.Max(lendable - pledged, 0);
            collateral += Vec.Where(pledged < lendable, pledged);
        }

        return (gain, collateral);
    }
}
