namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The collateral that borrowers can take out in a run. Amounts are in dollars at the book's prices.</summary>
/// <remarks>
/// <code>
/// spare share of a row = max(1 - h / health factor, 0)
/// </code>
/// <para>
/// h is the health factor at the maximum LTV, or the target of an owner who defends the account if that is higher
/// (assumed). What is taken out no longer backs the loan, so a fall in prices after a run causes more liquidations.
/// </para>
/// </remarks>
internal sealed class SpareCollateral(MultiAssetLoans loans)
{
    /// <summary>For each asset, the rows that pledge it, and its place among their assets.</summary>
    private readonly (int Row, int Held)[][] _holders = FindHolders(loans.Book, loans.AssetReserves.All);

    /// <summary>The spare share of each row, from the latest call of <see cref="Measure"/>.</summary>
    private readonly Vec[] _shares = new Vec[loans.Book.Rows.Length];

    /// <summary>Returns the spare collateral in an asset at this tick's oracle prices.</summary>
    public Vec Measure(int asset, int i)
    {
        var position = default(RowPosition);
        var total = Vec.Zero;
        foreach (var (row, held) in _holders[asset])
        {
            loans.BookRows.Load(ref position, row, i);
            var atMaxLoanToValue = position.Row.Total.Limit / position.Row.Total.BorrowLimit;
            var health = Vec.Max(loans.RowBorrowers.GetDefendedHealth(position, i), atMaxLoanToValue);
            var share = 1 - health * position.Debt / position.Limit;
            _shares[row] = Vec.Where((share > 0) & loans.PriceFactors.AreAccepted(position.Legs, i), share);
            total += _shares[row] * position.CollateralShare * loans.RowHoldings.GetSupplied(row, held, i);
        }

        return total;
    }

    /// <summary>Turns a share of the spare collateral that was measured last into ordinary deposits.</summary>
    public void Release(int asset, Vec share, int i)
    {
        var total = Vec.Zero;
        foreach (var (row, held) in _holders[asset])
        {
            var released = loans.BookRows.Release(row, held, share * _shares[row], i);
            loans.ReviewSchedule.MakeDue(row, released > 0, i);
            total += released;
        }

        ref var collateral = ref loans.AssetReserves.AssetCollateral[asset, i];
        collateral = Vec.Max(collateral - total, 0);
        loans.PriceFactors.Pledge(loans.Book.GetFactor(asset), -total, i);
    }

    private static (int Row, int Held)[][] FindHolders(FactorBook book, ReserveSetup[] reserves)
    {
        var holders = Array.ConvertAll(reserves, _ => new List<(int Row, int Held)>());
        foreach (var (index, row) in book.Rows.Index())
        {
            var assets = row is { IsCreditLine: false, Total: { Debt: > 0, BorrowLimit: > 0 } } ? row.Assets : [];
            for (var held = 0; held < assets.Length; held++)
            {
                if (assets[held].Supplied > 0 && reserves[assets[held].Asset].HoldsCollateral)
                {
                    holders[assets[held].Asset].Add((index, held));
                }
            }
        }

        return Array.ConvertAll(holders, rows => rows.ToArray());
    }
}
