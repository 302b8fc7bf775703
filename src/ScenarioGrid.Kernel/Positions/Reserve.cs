using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Positions;

/// <summary>The totals of one asset of a book, in tokens. An amount without a known bound is infinite.</summary>
/// <param name="Index">The index of the asset in the book.</param>
/// <param name="Asset">The asset.</param>
/// <param name="ListedSupply">The deposits of the book's accounts.</param>
/// <param name="ListedDebt">The debts of the book's accounts.</param>
public sealed record Reserve(int Index, BookAsset Asset, double ListedSupply, double ListedDebt)
{
    /// <summary>All loans, including those of accounts that the book does not list.</summary>
    public double Borrowed => Asset.Borrowed ?? ListedDebt;

    /// <summary>All deposits, as far as the totals, the cash or the accounts show them.</summary>
    public double Supplied => Asset.Supplied ?? Math.Max(ListedSupply, Borrowed + (Asset.Cash ?? 0));

    /// <summary>The tokens that can be paid out. Accounts do not show them, because exports omit depositors.</summary>
    public double Cash => Math.Max(Asset.Cash ?? Asset.Supplied - Borrowed ?? Quantity.None, 0);

    /// <summary>The cash plus the tokens that vaults can move in.</summary>
    public double ReachableCash => Cash + (Asset.Reallocatable ?? 0);

    /// <summary>The share of the deposits that is lent, or null if the deposits are not known.</summary>
    public double? Utilisation =>
        Cash < Quantity.None ? Borrowed / Math.Max(Math.Max(Supplied, Borrowed), 1e-30) : null;

    /// <summary>True if the asset is lent outside modes.</summary>
    public bool IsBorrowable => Asset.IsBorrowable ?? (Borrowed > 0 || Asset.BorrowCap is not null);

    /// <summary>The deposits that the reserve still accepts.</summary>
    public double SupplyRoom => GetRoom(Asset.SupplyCap, Supplied);

    /// <summary>The loans that the borrow cap still allows.</summary>
    public double BorrowRoom => GetRoom(Asset.BorrowCap, Borrowed);

    private double GetRoom(double? cap, double used) => Asset.IsFrozen ? 0 : Math.Max(cap - used ?? Quantity.None, 0);
}
