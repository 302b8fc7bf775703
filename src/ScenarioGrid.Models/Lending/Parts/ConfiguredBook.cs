using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A lender's full book under the terms of one configuration.</summary>
internal sealed class ConfiguredBook
{
    private static readonly ConfigurationCache<PositionBook, ConfiguredBook> Cache = new();

    private readonly PositionBook _source;
    private readonly PositionBook _unchanged;
    private readonly AddedParameters _settings;
    private readonly Lazy<PositionBook> _withCuts;
    private readonly Lazy<IReadOnlyList<BookAccount>> _rows;

    private ConfiguredBook(Loans.Parameters loans)
    {
        _source = loans.Borrowers.Positions!;
        _settings = loans.AssetSettings;
        Scale = loans.Borrowers.Debt / (loans.Pair?.TotalDebt ?? SumDebt(_source));
        _unchanged = Multiply(_source.Unmerge(), Scale);

        var changed = _unchanged;
        foreach (var setting in BookSetting.List(_source))
        {
            if (_settings.Find(setting.Key) is { } value && value != setting.GetValue(_source))
            {
                changed = setting.Apply(changed, value);
            }
        }

        Reserves = BookReserves.Get(changed);
        _withCuts = new(CutThresholds);
        _rows = new(() => CreateRows(loans.Borrowers.BorrowersAdapt));
    }

    /// <summary>The factor by which the parameter debt multiplies the book.</summary>
    public double Scale { get; }

    /// <summary>The reserves of today's accounts.</summary>
    public BookReserves Reserves { get; }

    /// <summary>Today's accounts under all terms, for a lender with several assets.</summary>
    public PositionBook Book => _withCuts.Value;

    /// <summary>The rows to simulate, with caps filled, before they are multiplied by <see cref="Scale"/>.</summary>
    public IReadOnlyList<BookAccount> Rows => _rows.Value;

    /// <summary>Returns the book of a lender that has positions.</summary>
    public static ConfiguredBook Get(Loans.Parameters loans)
    {
        var borrowers = loans.Borrowers;
        double[] values = [borrowers.Debt, borrowers.BorrowersAdapt ? 1 : 0, .. loans.AssetSettings.Values];
        return Cache.Get(borrowers.Positions!, values, () => new ConfiguredBook(loans));
    }

    /// <summary>Returns today's accounts under a lender's terms, or null if its borrowers are synthetic.</summary>
    /// <param name="loans">The lender's parameters.</param>
    /// <param name="rules">The terms of a lender with one pair.</param>
    /// <param name="bonus">Its liquidation bonus, or null for that of the book.</param>
    public static PositionBook? Find(Loans.Parameters loans, LoanRules rules, double? bonus = null)
    {
        if (loans.Pair is not { } pair)
        {
            return loans.PricedBook is null ? null : Get(loans).Book;
        }

        var book = Get(loans).Reserves.Book;
        void Set(BookTerm term, BookAsset asset, double value) =>
            book = new BookSetting(term, asset.Name).Apply(book, value);

        Set(BookTerm.LiquidationThreshold, pair.Collateral, rules.Threshold);
        Set(BookTerm.Ltv, pair.Collateral, rules.LoanToValue);
        Set(BookTerm.LiquidationBonus, pair.Collateral, bonus ?? pair.Collateral.Bonus);
        Set(BookTerm.SupplyCap, pair.Collateral, loans.Caps.SupplyCap / pair.Collateral.Price);
        Set(BookTerm.BorrowCap, pair.Debt, loans.Caps.BorrowCap / pair.Debt.Price);
        return book;
    }

    /// <summary>Returns the debt of a book's accounts in dollars.</summary>
    public static double SumDebt(PositionBook book)
    {
        var prices = book.GetPrices();
        return book.Accounts.Sum(account => book.Evaluate(account, prices).Debt);
    }

    private static PositionBook Multiply(PositionBook book, double scale)
    {
        if (scale == 1)
        {
            return book;
        }

        var assets = book.Assets.Select(a =>
            a with { Supplied = a.Supplied * scale, Borrowed = a.Borrowed * scale, Cash = a.Cash * scale });
        var modes = book.Modes.Select(mode => mode with { Debt = mode.Debt * scale });
        var accounts = book.Accounts.Select(account => account.Scale(scale, scale));
        return book with { Assets = [.. assets], Modes = [.. modes], Accounts = [.. accounts] };
    }

    private PositionBook CutThresholds()
    {
        var book = Reserves.Book;
        var terms = _source.Assets.Select(asset => AssetTerms.Read(asset, _settings)).ToList();
        if (terms.TrueForAll(asset => asset.ThresholdCut == 0))
        {
            return book;
        }

        Holding Cut(Holding holding) => holding.Threshold is null
            ? holding
            : holding with { Threshold = terms[holding.Asset].GetThreshold(holding.Threshold) };

        var assets = book.Assets.Select((asset, index) => asset with { Threshold = terms[index].GetThreshold(null) });
        var accounts = book.Accounts.Select(account => account with { Holdings = [.. account.Holdings.Select(Cut)] });
        return book with { Assets = [.. assets], Accounts = [.. accounts] };
    }

    private IReadOnlyList<BookAccount> CreateRows(bool borrowersAdapt)
    {
        var caps = BookSetting.List(_source).Where(setting => setting.IsCap && _settings.Find(setting.FillKey) > 0);
        var book = CapFill.Apply(Reserves.Book, _unchanged, caps);
        if (book.Accounts == _unchanged.Accounts)
        {
            return _source.Accounts;
        }

        var accounts = borrowersAdapt ? book.Accounts.Select(AdaptToMode) : book.Accounts;
        book = Multiply(book with { Accounts = [.. accounts] }, 1 / Scale);
        return _source.Unmerged?.Merge(book) ?? book.Accounts;
    }

    /// <summary>Gives an account the collateral with which its mode's new terms leave its health unchanged.</summary>
    private BookAccount AdaptToMode(BookAccount account, int row)
    {
        if (account.Mode is null || !account.HasDebt)
        {
            return account;
        }

        var prices = _source.GetPrices();
        var before = _source.Evaluate(_unchanged.Accounts[row], prices).LiquidationLimit;
        var after = _source.Evaluate(Reserves.Book.Accounts[row], prices).LiquidationLimit;
        return before > 0 && after > 1e-9 * before ? account.Scale(before / after, debts: 1) : account;
    }
}
