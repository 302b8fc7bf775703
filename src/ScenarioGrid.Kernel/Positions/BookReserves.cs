using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Positions;

/// <summary>The reserves of a book, and the terms on which each can be pledged and borrowed.</summary>
public sealed class BookReserves
{
    /// <summary>The name of the mode that stands for an asset's own terms.</summary>
    public const string OwnTerms = "";

    private const string InferredMode = "e-mode";

    private static readonly ConditionalWeakTable<PositionBook, BookReserves> Known = [];

    private readonly BookMode[] _modes;

    private BookReserves(PositionBook book)
    {
        Book = book;
        var supplied = new double[book.Assets.Count];
        var borrowed = new double[book.Assets.Count];
        foreach (var holding in book.Accounts.SelectMany(account => account.Holdings))
        {
            supplied[holding.Asset] += holding.Supplied;
            borrowed[holding.Asset] += holding.Borrowed;
        }

        All = [.. book.Assets.Select((asset, index) => new Reserve(index, asset, supplied[index], borrowed[index]))];

        var prices = book.GetPrices();
        double SumDebt(BookMode mode) =>
            book.Accounts.Where(account => account.Mode == mode.Name).Sum(row => book.Evaluate(row, prices).Debt);

        Modes = [.. book.Modes.Select(mode => mode with { Debt = mode.Debt ?? SumDebt(mode) })];
        _modes = [.. Modes.Count > 0 ? Modes : InferModes()];
    }

    /// <summary>The book.</summary>
    public PositionBook Book { get; }

    /// <summary>The reserves in the order of the assets.</summary>
    public IReadOnlyList<Reserve> All { get; }

    /// <summary>The modes of the book, each with its debt.</summary>
    public IReadOnlyList<BookMode> Modes { get; }

    /// <summary>The reserve of the asset with a name, which must exist.</summary>
    public Reserve this[string asset] => All[Book.IndexOfAsset(asset)];

    /// <summary>Returns the reserves of a book. They are computed once.</summary>
    public static BookReserves Get(PositionBook book) => Known.GetValue(book, key => new BookReserves(key));

    /// <summary>Returns the dollars that a mode's debt cap still allows, which is infinite without one.</summary>
    public static double GetDebtRoom(BookMode mode)
    {
        ArgumentNullException.ThrowIfNull(mode);
        return Math.Max(mode.DebtCap - (mode.Debt ?? 0) ?? Quantity.None, 0);
    }

    /// <summary>Returns true if an asset is lent, on its own terms or in any mode.</summary>
    public bool IsLent(int asset) => !Book.Assets[asset].IsFrozen
        && (All[asset].IsBorrowable || Array.Exists(_modes, mode => mode.Borrowable.Contains(asset)));

    /// <summary>Returns the tokens of an asset that can be borrowed now, within its cash and its cap.</summary>
    /// <remarks>The cash includes what vaults can move in.</remarks>
    public double GetLendable(int asset) =>
        IsLent(asset) ? Math.Min(All[asset].ReachableCash, All[asset].BorrowRoom) : 0;

    /// <summary>Returns true if a higher supply cap also allows more loans of an asset.</summary>
    /// <remarks>Many exports omit borrow caps, so a collateral counts only if the book says that it is lent.</remarks>
    public bool IsDebtBoundBySupplyCap(int asset)
    {
        var reserve = All[asset];
        return IsLent(asset) && (reserve.Asset.IsBorrowable == true || !GetOpenModes(asset).Any())
            && reserve.BorrowRoom > reserve.Supplied + reserve.SupplyRoom - reserve.Borrowed;
    }

    /// <summary>Returns the highest LTV of a new loan of one asset against another, or 0 if there is none.</summary>
    public double GetMaxLtv(int collateral, int debt) =>
        GetOpenModes(collateral).FirstOrDefault(mode => mode.Borrowable.Contains(debt))?.LoanToValue ?? 0;

    /// <summary>Returns the modes in which an asset backs new loans, by descending LTV.</summary>
    /// <remarks>The asset's own terms count as one mode. An unknown LTV is taken to be the threshold.</remarks>
    public IEnumerable<BookMode> GetOpenModes(int asset)
    {
        var own = Book.Assets[asset];
        int[] borrowable = [.. All.Where(reserve => reserve.IsBorrowable).Select(reserve => reserve.Index)];
        var ownTerms = new BookMode(OwnTerms, [asset], borrowable, own.LoanToValue ?? 1, own.Threshold, own.Bonus);
        return _modes.Where(mode => mode.Collateral.Contains(asset) && mode.Borrowable.Count > 0).Prepend(ownTerms)
            .Select(mode => mode with { LoanToValue = Math.Min(mode.LoanToValue, mode.Threshold) })
            .Where(mode => mode.LoanToValue > 0).OrderByDescending(mode => mode.LoanToValue);
    }

    /// <summary>Returns one mode for each asset that accounts pledge on their own terms, with the best of them.
    /// </summary>
    /// <remarks>Such terms are open to others too, although the book does not list its modes.</remarks>
    private IEnumerable<BookMode> InferModes()
    {
        var byAsset =
            from account in Book.Accounts
            from holding in account.Holdings
            where holding is { Supplied: > 0, Threshold: > 0 }
            group (account, holding) by holding.Asset;
        foreach (var pledges in byAsset)
        {
            var best = pledges.MaxBy(pledge => pledge.holding.Threshold).holding;
            var debts = pledges.SelectMany(pledge => pledge.account.Holdings).Where(holding => holding.Borrowed > 0)
                .Select(holding => holding.Asset).Distinct().Where(debt => All[debt].IsBorrowable);
            var threshold = Book.GetThreshold(best);
            yield return new BookMode(
                InferredMode, [pledges.Key], [.. debts.Order()], threshold, threshold, Book.GetBonus(best));
        }
    }
}
