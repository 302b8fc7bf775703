using System.Text.Json;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Positions;

/// <summary>One term of one asset or mode. With both, it is the asset's membership of the mode.</summary>
/// <remarks>A switch has the value 0 or 1. A missing cap or an unknown term has <see cref="Quantity.None"/>.</remarks>
/// <param name="Term">The term.</param>
/// <param name="Asset">The name of the asset, or null.</param>
/// <param name="Mode">The name of the mode, or null.</param>
public sealed record BookSetting(BookTerm Term, string? Asset, string? Mode = null)
{
    /// <summary>The largest value of a cap in dollars. A larger one is taken for an amount in base units.</summary>
    public const double MaxCapValue = 1e12;

    private const double MinPrice = 1e-18;

    /// <summary>The highest price in dollars per token. A higher one is taken for an oracle's scaled integer.</summary>
    private const double MaxPrice = 1e7;

    /// <summary>The terms that an asset has, apart from its price.</summary>
    public static IReadOnlyList<BookTerm> AssetTerms { get; } =
        [.. Enum.GetValues<BookTerm>().Except([BookTerm.DebtCap, BookTerm.Collateral, BookTerm.Price])];

    /// <summary>The terms that a mode has, apart from its assets.</summary>
    public static IReadOnlyList<BookTerm> ModeTerms { get; } =
        [BookTerm.DebtCap, BookTerm.Ltv, BookTerm.LiquidationThreshold, BookTerm.LiquidationBonus];

    /// <summary>The name of the term in files, such as "supplyCap".</summary>
    public string TermName => JsonNamingPolicy.CamelCase.ConvertName(Term.ToString());

    /// <summary>The name of the lender's parameter, such as "assets.WETH.ltv" or "modes.eth.borrowable.WETH".</summary>
    public string Key => (Asset, Mode) switch
    {
        (_, null) => $"assets.{Asset}.{TermName}",
        (null, _) => $"modes.{Mode}.{TermName}",
        _ => $"modes.{Mode}.{TermName}.{Asset}",
    };

    /// <summary>The name of the switch that fills this cap, such as "assets.WETH.fillSupplyCap".</summary>
    public string FillKey => Mode is null ? $"assets.{Asset}.fill{Term}" : $"modes.{Mode}.fill{Term}";

    /// <summary>True for a supply cap, a borrow cap or a debt cap.</summary>
    public bool IsCap => Term is BookTerm.SupplyCap or BookTerm.BorrowCap or BookTerm.DebtCap;

    /// <summary>True for a parameter of the curve of the borrow rate.</summary>
    public bool IsRate => Term is >= BookTerm.RateBase and <= BookTerm.RateSlopeHigh;

    /// <summary>Returns every setting of a book, apart from the prices.</summary>
    public static IEnumerable<BookSetting> List(PositionBook book)
    {
        ArgumentNullException.ThrowIfNull(book);
        var ofAssets = from asset in book.Assets from term in AssetTerms select new BookSetting(term, asset.Name);
        var ofModes = from mode in book.Modes from term in ModeTerms select new BookSetting(term, null, mode.Name);
        var memberships =
            from mode in book.Modes
            from term in new[] { BookTerm.Collateral, BookTerm.Borrowable }
            from asset in book.Assets
            select new BookSetting(term, asset.Name, mode.Name);
        return ofAssets.Concat(ofModes).Concat(memberships);
    }

    /// <summary>Returns the unit of an asset's tokens. It also accepts dollars, at the price of the book.</summary>
    public static UnitInfo GetTokenUnit(BookAsset asset)
    {
        ArgumentNullException.ThrowIfNull(asset);
        UnitSuffix[] suffixes = [new(asset.Name, 1), new("tokens", 1), new(Usd.Info.Symbol, 1 / asset.Price)];
        return new UnitInfo(Token.Info.Name, asset.Name, "450000", suffixes, AllowsNoSuffix: true);
    }

    /// <summary>Returns the unit of the setting, or null for a switch.</summary>
    public UnitInfo? GetUnit(PositionBook book) => Term switch
    {
        BookTerm.SupplyCap or BookTerm.BorrowCap => GetTokenUnit(GetAsset(book)),
        BookTerm.DebtCap => Usd.Info,
        BookTerm.Price => UsdPerToken.Info,
        BookTerm.Frozen or BookTerm.Borrowable or BookTerm.Collateral => null,
        BookTerm.RateBase or BookTerm.RateSlope or BookTerm.RateSlopeHigh => PerYear.Info,
        _ => Fraction.Info,
    };

    /// <summary>Returns the lowest and the highest value that the setting can be given.</summary>
    public (double Low, double High) GetRange(PositionBook book) => Term switch
    {
        BookTerm.SupplyCap or BookTerm.BorrowCap => (0, MaxCapValue / GetAsset(book).Price),
        BookTerm.DebtCap => (0, MaxCapValue),
        BookTerm.Price => (MinPrice, MaxPrice),
        BookTerm.RateKink => (0.01, 0.99),
        BookTerm.RateSlope or BookTerm.RateSlopeHigh => (0, 10),
        _ => (0, 1),
    };

    /// <summary>Returns the value of the setting in a book.</summary>
    public double GetValue(PositionBook book)
    {
        ArgumentNullException.ThrowIfNull(book);
        return (Mode is null ? GetValue(book, GetAsset(book)) : GetValue(book, book.Modes.First(m => m.Name == Mode)))
            ?? Quantity.None;
    }

    /// <summary>Returns a book in which the setting has a value. A mode's terms reach the accounts in it.</summary>
    /// <remarks>A rate has no effect on an asset without a curve.</remarks>
    public PositionBook Apply(PositionBook book, double value)
    {
        ArgumentNullException.ThrowIfNull(book);
        if (IsCap && value is Quantity.None && GetValue(book) < Quantity.None)
        {
            book = book with { NamedKeys = [.. book.NamedKeys, Key] };
        }

        if (Mode is null)
        {
            return book with { Assets = [.. book.Assets.Select(a => a.Name == Asset ? Apply(a, value) : a)] };
        }

        var before = book.Modes.First(mode => mode.Name == Mode);
        var after = Apply(before, book, value);
        BookAccount Update(BookAccount account) => account.Mode == Mode
            ? account with { Holdings = [.. account.Holdings.Select(holding => Apply(holding, before, after))] }
            : account;

        var reachesAccounts = Term is BookTerm.LiquidationThreshold or BookTerm.LiquidationBonus or BookTerm.Collateral;
        return book with
        {
            Modes = [.. book.Modes.Select(mode => mode.Name == Mode ? after : mode)],
            Accounts = reachesAccounts ? [.. book.Accounts.Select(Update)] : book.Accounts,
        };
    }

    /// <summary>Returns true if a book has this cap, or if a campaign or a proposal sets or removes it.</summary>
    internal bool IsInUse(PositionBook book) => GetValue(book) < Quantity.None || book.NamedKeys.Contains(Key)
        || (book.Pricing is null && book.NamedKeys.Contains(TermName));

    private static double? ToOptional(double value) => value is Quantity.None ? null : value;

    private static Holding Apply(Holding holding, BookMode before, BookMode after)
    {
        // A threshold of 0 that does not come from the mode marks a deposit that its owner has not pledged.
        if (holding.Supplied == 0 || (holding.Threshold == 0 && before.Threshold > 0))
        {
            return holding;
        }

        // An asset that backs no new loans in a mode is not listed in it, but its positions state the mode's terms.
        var keepsTerms = holding.Threshold == before.Threshold && !before.Collateral.Contains(holding.Asset);
        if (keepsTerms || after.Collateral.Contains(holding.Asset))
        {
            // The smallest positive threshold keeps the deposit pledged.
            return holding with { Threshold = Math.Max(after.Threshold, double.Epsilon), Bonus = after.Bonus };
        }

        return before.Collateral.Contains(holding.Asset) ? holding with { Threshold = null, Bonus = null } : holding;
    }

    private BookAsset GetAsset(PositionBook book) => book.Assets[book.IndexOfAsset(Asset!)];

    private double? GetValue(PositionBook book, BookAsset asset) => Term switch
    {
        BookTerm.SupplyCap => asset.SupplyCap,
        BookTerm.BorrowCap => asset.BorrowCap,
        BookTerm.Ltv => asset.LoanToValue,
        BookTerm.LiquidationThreshold => asset.Threshold,
        BookTerm.LiquidationBonus => asset.Bonus,
        BookTerm.ProtocolFee => asset.ProtocolFee,
        BookTerm.Frozen => Convert.ToDouble(asset.IsFrozen),
        BookTerm.Borrowable => Convert.ToDouble(BookReserves.Get(book)[asset.Name].IsBorrowable),
        BookTerm.RateBase => asset.Rates?.Base,
        BookTerm.RateKink => asset.Rates?.Kink,
        BookTerm.RateSlope => asset.Rates?.Slope,
        BookTerm.RateSlopeHigh => asset.Rates?.SlopeHigh,
        BookTerm.Price => asset.Price,
        _ => asset.ReserveFactor,
    };

    private double? GetValue(PositionBook book, BookMode mode) => Term switch
    {
        BookTerm.DebtCap => mode.DebtCap,
        BookTerm.Ltv => mode.LoanToValue,
        BookTerm.LiquidationThreshold => mode.Threshold,
        BookTerm.LiquidationBonus => mode.Bonus,
        BookTerm.Collateral => Convert.ToDouble(mode.Collateral.Contains(book.IndexOfAsset(Asset!))),
        _ => Convert.ToDouble(mode.Borrowable.Contains(book.IndexOfAsset(Asset!))),
    };

    private BookAsset Apply(BookAsset asset, double value) => Term switch
    {
        BookTerm.SupplyCap => asset with { SupplyCap = ToOptional(value) },

        // A borrow cap can be the only sign that an asset is lent, and removing it does not end the lending.
        BookTerm.BorrowCap when value is Quantity.None && asset.BorrowCap is not null =>
            asset with { BorrowCap = null, IsBorrowable = asset.IsBorrowable ?? true },
        BookTerm.BorrowCap => asset with { BorrowCap = ToOptional(value) },
        BookTerm.Ltv => asset with { LoanToValue = ToOptional(value) },
        BookTerm.LiquidationThreshold => asset with { Threshold = value },
        BookTerm.LiquidationBonus => asset with { Bonus = value },
        BookTerm.ProtocolFee => asset with { ProtocolFee = ToOptional(value) },
        BookTerm.Frozen => asset with { IsFrozen = value != 0 },
        BookTerm.Borrowable => asset with { IsBorrowable = value != 0 },
        BookTerm.ReserveFactor => asset with { ReserveFactor = ToOptional(value) },
        BookTerm.Price => asset with { Price = value },
        _ => asset.Rates is { } curve ? asset with { Rates = Apply(curve, value) } : asset,
    };

    private RateCurve Apply(RateCurve curve, double value) => new(
        Term == BookTerm.RateBase ? value : curve.Base,
        Term == BookTerm.RateKink ? value : curve.Kink,
        Term == BookTerm.RateSlope ? value : curve.Slope,
        Term == BookTerm.RateSlopeHigh ? value : curve.SlopeHigh);

    private BookMode Apply(BookMode mode, PositionBook book, double value)
    {
        int[] Switch(IReadOnlyList<int> members)
        {
            int[] asset = [book.IndexOfAsset(Asset!)];
            return [.. value != 0 ? members.Union(asset) : members.Except(asset)];
        }

        return Term switch
        {
            BookTerm.DebtCap => mode with { DebtCap = ToOptional(value) },
            BookTerm.Ltv => mode with { LoanToValue = value },
            BookTerm.LiquidationThreshold => mode with { Threshold = value },
            BookTerm.LiquidationBonus => mode with { Bonus = value },
            BookTerm.Collateral => mode with { Collateral = Switch(mode.Collateral) },
            _ => mode with { Borrowable = Switch(mode.Borrowable) },
        };
    }
}
