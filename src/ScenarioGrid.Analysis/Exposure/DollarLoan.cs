using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The dollars that new deposits of an asset could borrow, if that is more than the simulation lends.
/// </summary>
/// <param name="Asset">The asset whose supply cap rises.</param>
/// <param name="Debt">The dollars.</param>
/// <param name="LoanToValue">The highest LTV of these loans.</param>
public sealed record DollarLoan(ChangedAsset Asset, double Debt, double LoanToValue)
{
    /// <summary>The ratio of possible to simulated dollar loans from which they deserve a finding (assumed).</summary>
    private const double MaterialRatio = 1.25;

    /// <summary>Returns the loans against some assets, largest first.</summary>
    internal static IEnumerable<DollarLoan> List(IEnumerable<ChangedAsset> assets)
    {
        var raised = assets.Where(asset => asset.Proposed.SupplyRoom > asset.Current.SupplyRoom)
            .Where(asset => asset.Current is { ListedSupply: > 0, Asset.Factor: not BookAsset.DollarFactor });
        return
            from asset in raised
            let loans = FindDollarLoans(asset)
            let debt = loans.Sum(loan => loan.Value)
            where debt < Quantity.None && debt > MaterialRatio * GetSimulatedDollarDebt(asset)
            orderby debt descending
            select new DollarLoan(asset, debt, loans[0].Mode.LoanToValue);
    }

    /// <summary>Returns the open credit of an asset if only dollars are lent.</summary>
    private static IReadOnlyList<OpenLoan> FindDollarLoans(ChangedAsset asset)
    {
        var book = asset.Comparison.Proposed.Book;
        var assets = book.Assets.Select(a => a.Factor == BookAsset.DollarFactor ? a : a with { BorrowCap = 0 });
        var reserves = BookReserves.Get(book with { Assets = [.. assets] });
        return OpenLoan.Find(reserves, reserves.All[asset.Index]);
    }

    /// <summary>Returns the dollars that new deposits owe if they borrow like the existing ones.</summary>
    private static double GetSimulatedDollarDebt(ChangedAsset asset)
    {
        var book = asset.Comparison.Proposed.Book;
        double[] prices = [.. book.Assets.Select(a => a.Factor == BookAsset.DollarFactor ? a.Price : 0)];
        var today = Pledge.Find(book, asset.Index).Where(pledge => pledge.DebtBacked > 0)
            .Sum(pledge => pledge.DebtBacked * book.Evaluate(pledge.Account, prices).Debt / pledge.Total.Debt);
        return asset.Proposed.SupplyRoom is < Quantity.None and var room ? today * room / asset.Proposed.Supplied : 0;
    }
}
