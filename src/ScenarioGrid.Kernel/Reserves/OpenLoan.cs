using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>A part of the open credit of an asset, which is what can be borrowed now against new deposits.</summary>
/// <param name="Asset">The borrowed asset.</param>
/// <param name="Mode">The terms of the loan.</param>
/// <param name="Value">The amount in dollars.</param>
/// <param name="Bound">The constraint that ends the loan.</param>
public sealed record OpenLoan(BookAsset Asset, BookMode Mode, double Value, CreditBound Bound)
{
    /// <summary>Returns the loans that new deposits of an asset can take, at the highest LTV first.</summary>
    /// <remarks>
    /// <code>
    /// V = room under the supply cap * price
    /// for each mode and each asset that it lends:
    ///     loan = min(V * LTV, lendable amount left, room under the debt cap left)
    ///     V   -= loan / LTV
    /// </code>
    /// <para>This estimates what stolen or unbacked tokens can take. Loans of 0 are left out.</para>
    /// </remarks>
    public static IReadOnlyList<OpenLoan> Find(BookReserves reserves, Reserve collateral)
    {
        ArgumentNullException.ThrowIfNull(reserves);
        ArgumentNullException.ThrowIfNull(collateral);
        var loans = new List<OpenLoan>();
        var deposits = collateral.SupplyRoom * collateral.Asset.Price;
        double[] lendable = [.. reserves.All.Select(debt => reserves.GetLendable(debt.Index) * debt.Asset.Price)];
        foreach (var mode in reserves.GetOpenModes(collateral.Index))
        {
            var debtRoom = BookReserves.GetDebtRoom(mode);

            // The holder of a worthless token gains nothing by borrowing more of it, so that loan comes last.
            var debts = mode.Borrowable.OrderBy(debt => debt == collateral.Index).ThenByDescending(d => lendable[d]);
            foreach (var debt in debts.Select(index => reserves.All[index]).ToList())
            {
                var reserveBound = debt.ReachableCash < debt.BorrowRoom ? CreditBound.Cash : CreditBound.BorrowCap;
                (double Value, CreditBound Bound)[] limits =
                [
                    (Quantity.None, CreditBound.None),
                    (deposits * mode.LoanToValue, CreditBound.SupplyCap),
                    (lendable[debt.Index], reserveBound),
                    (debtRoom, CreditBound.DebtCap),
                ];
                var (value, bound) = limits.MinBy(limit => limit.Value);
                if (value > 0)
                {
                    loans.Add(new OpenLoan(debt.Asset, mode, value, bound));
                }

                if (bound is CreditBound.None or CreditBound.SupplyCap)
                {
                    return loans;
                }

                deposits -= value / mode.LoanToValue;
                lendable[debt.Index] -= value;
                debtRoom -= value;
            }
        }

        return loans;
    }
}
