using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>An exact figure of one asset of a book. Campaigns name it as in <c>lending.openCredit.WETH</c>.</summary>
/// <param name="Name">The name in campaign files and JSON.</param>
/// <param name="Label">The name for readers, in lower case.</param>
/// <param name="Unit">The unit, or null for tokens of the asset.</param>
/// <param name="Definition">One sentence that defines the figure.</param>
/// <param name="Compute">
/// Returns the value. It is null if the book lacks an input, and infinite if nothing is known to bound it.
/// </param>
public sealed record ReserveFigure(
    string Name, string Label, UnitInfo? Unit, string Definition, Func<BookReserves, Reserve, double?> Compute)
{
    /// <summary>The side of a trade-off to which the figure belongs.</summary>
    public MeasureGoal Goal =>
        new[] { FailureLoss, DebtBacked, DebtBackedShare, LargestPosition, SaleWithinBonus }.Contains(this)
            ? MeasureGoal.Security
            : MeasureGoal.CapitalEfficiency;

    /// <summary>The deposits divided by the supply cap.</summary>
    public static ReserveFigure SupplyCapUsage { get; } = new(
        "supplyCapUsage", "supply cap used", Fraction.Info,
        "The deposits divided by the supply cap.",
        (_, reserve) => GetUsage(reserve.Supplied, reserve.Asset.SupplyCap));

    /// <summary>The deposits that the reserve still accepts.</summary>
    public static ReserveFigure SupplyRoom { get; } = new(
        "supplyRoom", "room for deposits", Unit: null,
        "The deposits that the reserve still accepts.",
        (_, reserve) => reserve.SupplyRoom);

    /// <summary>The loans divided by the borrow cap.</summary>
    public static ReserveFigure BorrowCapUsage { get; } = new(
        "borrowCapUsage", "borrow cap used", Fraction.Info,
        "The loans divided by the borrow cap.",
        (_, reserve) => GetUsage(reserve.Borrowed, reserve.Asset.BorrowCap));

    /// <summary>The loans that the borrow cap and the switches still allow.</summary>
    public static ReserveFigure BorrowRoom { get; } = new(
        "borrowRoom", "room for loans", Unit: null,
        "The loans that the borrow cap and the switches still allow.",
        (book, reserve) => book.IsLent(reserve.Index) ? reserve.BorrowRoom : 0);

    /// <summary>The amount that can be borrowed now, within the cash and the borrow cap.</summary>
    public static ReserveFigure Lendable { get; } = new(
        "lendable", "available to borrow", Unit: null,
        "The amount that can be borrowed now, within the cash and the borrow cap.",
        (book, reserve) => book.GetLendable(reserve.Index));

    /// <summary>The highest LTV of a new loan against the asset, in any mode.</summary>
    public static ReserveFigure MaxLtv { get; } = new(
        "maxLtv", "highest LTV", Fraction.Info,
        "The highest LTV of a new loan against the asset, in any mode.",
        (book, reserve) => book.GetOpenModes(reserve.Index).FirstOrDefault()?.LoanToValue ?? 0);

    /// <summary>The amount that can be borrowed now against new deposits of the asset.</summary>
    public static ReserveFigure OpenCredit { get; } = new(
        "openCredit", "open credit", Usd.Info,
        "The amount that can be borrowed now against new deposits of the asset.",
        (book, reserve) => OpenLoan.Find(book, reserve).Sum(loan => loan.Value));

    /// <summary>The most that the terms allow to be owed against the asset, all of which is lost if it fails.</summary>
    public static ReserveFigure FailureLoss { get; } = new(
        "failureLoss", "loss if the collateral fails", Usd.Info,
        "The most that the terms allow to be owed against the asset, all of which is lost if it fails.",
        GetFailureLoss);

    /// <summary>The sum of each account's debt times the asset's share of its collateral.</summary>
    public static ReserveFigure DebtBacked { get; } = new(
        "debtBacked", "debt backed", Usd.Info,
        "The sum of each account's debt times the asset's share of its collateral.",
        GetDebtBacked);

    /// <summary>The debt backed, divided by the deposits of all assets that are lent.</summary>
    public static ReserveFigure DebtBackedShare { get; } = new(
        "debtBackedShare", "debt backed, share of lendable deposits", Fraction.Info,
        "The debt backed, divided by the deposits of all assets that are lent.",
        (book, reserve) => GetUsage(GetDebtBacked(book, reserve), GetLentDeposits(book)));

    /// <summary>The largest deposit of the asset that backs a loan.</summary>
    public static ReserveFigure LargestPosition { get; } = new(
        "largestPosition", "largest position", Usd.Info,
        "The largest deposit of the asset that backs a loan.",
        (book, reserve) => FindLargest(book, reserve)?.Value);

    /// <summary>The sale whose mean price impact uses up the bonus on the largest position.</summary>
    public static ReserveFigure SaleWithinBonus { get; } = new(
        "saleWithinBonus", "sale within the bonus", Usd.Info,
        "The sale whose mean price impact uses up the bonus on the largest position.",
        GetSaleWithinBonus);

    /// <summary>The share of the deposits that is lent.</summary>
    public static ReserveFigure Utilisation { get; } = new(
        "utilisation", "utilisation", Fraction.Info,
        "The share of the deposits that is lent.",
        (_, reserve) => reserve.Utilisation);

    /// <summary>The borrow rate at today's utilisation.</summary>
    public static ReserveFigure BorrowRate { get; } = new(
        "borrowRate", "borrow rate", PerYear.Info,
        "The borrow rate at today's utilisation.",
        (_, reserve) => GetBorrowRate(reserve));

    /// <summary>The supply rate at today's utilisation.</summary>
    public static ReserveFigure SupplyRate { get; } = new(
        "supplyRate", "supply rate", PerYear.Info,
        "The supply rate at today's utilisation.",
        (_, reserve) => GetBorrowRate(reserve) * reserve.Utilisation * (1 - reserve.Asset.ReserveFactor));

    /// <summary>The borrow rate when no cash is left.</summary>
    public static ReserveFigure MaxBorrowRate { get; } = new(
        "maxBorrowRate", "borrow rate at full utilisation", PerYear.Info,
        "The borrow rate when no cash is left.",
        (_, reserve) => reserve.Asset.Rates?.At(1)[0]);

    /// <summary>The protocol's share of one year's interest at today's debt and rate.</summary>
    public static ReserveFigure Revenue { get; } = new(
        "revenue", "annual revenue", Usd.Info,
        "The protocol's share of one year's interest at today's debt and rate.",
        (_, reserve) => GetBorrowRate(reserve) * reserve.Borrowed * reserve.Asset.Price * reserve.Asset.ReserveFactor);

    /// <summary>The cash that is left for withdrawals when the utilisation is at the kink.</summary>
    public static ReserveFigure CashAtKink { get; } = new(
        "cashAtKink", "cash at the kink", Unit: null,
        "The cash that is left for withdrawals when the utilisation is at the kink.",
        (_, reserve) => reserve.Utilisation is null ? null : reserve.Supplied * (1 - reserve.Asset.Rates?.Kink));

    /// <summary>All figures, in reading order.</summary>
    public static IReadOnlyList<ReserveFigure> All { get; } =
    [
        SupplyCapUsage, SupplyRoom, BorrowCapUsage, BorrowRoom, Lendable, MaxLtv, OpenCredit, FailureLoss, DebtBacked,
        DebtBackedShare, LargestPosition, SaleWithinBonus, Utilisation, BorrowRate, SupplyRate, MaxBorrowRate, Revenue,
        CashAtKink,
    ];

    /// <summary>Returns the bonus on the largest position or, without one, on a new loan at the highest LTV.</summary>
    public static double GetSaleBonus(BookReserves book, Reserve reserve) => FindLargest(book, reserve)?.Bonus
        ?? book.GetOpenModes(reserve.Index).FirstOrDefault()?.Bonus ?? reserve.Asset.Bonus;

    /// <summary>Returns the unit of the figure for an asset.</summary>
    public UnitInfo GetUnit(BookAsset asset) => Unit ?? BookSetting.GetTokenUnit(asset);

    private static double? GetUsage(double? used, double? available) => available > 0 ? used / available : null;

    private static double? GetBorrowRate(Reserve reserve) =>
        reserve.Utilisation is { } utilisation ? reserve.Asset.Rates?.At(utilisation)[0] : null;

    private static Pledge? FindLargest(BookReserves book, Reserve reserve) => Pledge.Find(book.Book, reserve.Index)
        .Where(pledge => pledge is { DebtBacked: > 0, Account.Count: 1 }).MaxBy(pledge => pledge.Value);

    /// <summary>The depth has the shape that aggregator-venue gives it by default.</summary>
    private static double? GetSaleWithinBonus(BookReserves book, Reserve reserve) =>
        reserve.Asset.DepthAt2Percent is { } depth
            ? DepthProfile.GetSaleWithinBonus(new DepthProfile(depth).CreateBands(false), GetSaleBonus(book, reserve))
            : null;

    private static double? GetDebtBacked(BookReserves book, Reserve reserve)
    {
        if (book.Book.Accounts.Count > 0)
        {
            return Pledge.Find(book.Book, reserve.Index).Sum(pledge => pledge.DebtBacked);
        }

        // Without accounts, only modes with a single collateral show it, such as the markets of a vault.
        var modes = book.Book.Modes.Where(mode => mode.Collateral.Contains(reserve.Index)).ToList();
        var isKnown = modes.Count > 0 && modes.TrueForAll(mode => mode is { Collateral.Count: 1, Debt: not null });
        return isKnown ? modes.Sum(mode => mode.Debt) : null;
    }

    private static double? GetFailureLoss(BookReserves book, Reserve reserve) =>
        GetDebtBacked(book, reserve) is { } backed ? FailureExposure.Compute(book, reserve, backed) : null;

    private static double? GetLentDeposits(BookReserves book)
    {
        var lent = book.All.Where(reserve => reserve.Borrowed > 0 || book.IsLent(reserve.Index)).ToList();
        return lent.Exists(reserve => reserve.Utilisation is null)
            ? null
            : lent.Sum(reserve => reserve.Supplied * reserve.Asset.Price);
    }
}
