using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>An asset or a mode that the files of a book do not list.</summary>
/// <remarks>The asset is added closed and the mode without members, so neither has an effect until it is opened.
/// </remarks>
/// <param name="Name">The name.</param>
/// <param name="IsMode">True for a mode, and false for an asset.</param>
/// <param name="Terms">Its terms, without those that open it.</param>
public sealed record BookAddition(string Name, bool IsMode, IReadOnlyList<StatedTerm> Terms)
{
    /// <summary>The key of the added assets in a lender's <c>positions</c>.</summary>
    public const string AssetsKey = "newAssets";

    /// <summary>The key of the added modes in a lender's <c>positions</c>.</summary>
    public const string ModesKey = "newModes";

    private const string Follows = "follows";
    private const string Oracle = "oracle";
    private const string Depth = "depthAt2Percent";
    private const double MinDepth = 100;
    private const double MaxDepth = 100e9;

    private static readonly BookTerm[] ModeTerms =
        [BookTerm.Ltv, BookTerm.LiquidationThreshold, BookTerm.LiquidationBonus];

    private static readonly string[] RateTerms = ["rateKink", "rateSlope", "rateSlopeHigh"];

    /// <summary>The names of the terms that a new mode needs.</summary>
    public static IReadOnlyList<string> RequiredOfMode { get; } = ["ltv", "threshold", "bonus"];

    /// <summary>The names of the terms that a new asset needs.</summary>
    public static IReadOnlyList<string> RequiredOfAsset { get; } = ["price", Follows, .. RequiredOfMode];

    /// <summary>The terms by which a proposal opens a new asset.</summary>
    public static IReadOnlyList<BookTerm> OpeningTerms { get; } =
        [BookTerm.SupplyCap, BookTerm.Borrowable, BookTerm.Frozen];

    private string Noun => IsMode ? "mode" : "asset";

    /// <summary>Returns a book that also has this asset or mode.</summary>
    /// <exception cref="FormatException">The name is taken, or a term is missing or invalid.</exception>
    public PositionBook AddTo(PositionBook book)
    {
        RequireTerms(IsMode ? RequiredOfMode : RequiredOfAsset);
        foreach (var term in Terms)
        {
            term.Require(Terms.Count(t => t.IsNamed(term.Name)) == 1, "this term is given twice; keep one value");
        }

        var extended = IsMode ? AddMode(book) : AddAsset(book);
        double Get(BookTerm term) => GetSetting(term).GetValue(extended);
        static string Percent(double share) => QuantityFormat.Text(share, Fraction.Info);

        var ltv = Get(BookTerm.Ltv);
        var threshold = Get(BookTerm.LiquidationThreshold);
        Require(ltv <= threshold,
            $"its LTV of {Percent(ltv)} is above its liquidation threshold of {Percent(threshold)}; correct one");
        Require(threshold * (1 + Get(BookTerm.LiquidationBonus)) < 1,
            "(1 + bonus) * threshold must be below 1, or every liquidation worsens the position");
        return extended;
    }

    private static string ReadFactor(StatedTerm follows, PositionBook book)
    {
        follows.Require(SafeName.IsSymbol(follows.Value),
            $"write a price factor such as ETH, the asset's own name, or {BookAsset.DollarFactor} for a stablecoin");
        var factors = book.Assets.Select(asset => asset.Factor).Append(BookAsset.DollarFactor);
        return factors.FirstOrDefault(factor => factor.Equals(follows.Value, StringComparison.OrdinalIgnoreCase))
            ?? follows.Value;
    }

    private static AssetOracle ReadOracle(StatedTerm term)
    {
        var oracle = OracleText.Parse(term.Value);
        term.Require(oracle is not null, $"write {OracleText.Choices}");
        return oracle.Value;
    }

    private PositionBook AddMode(PositionBook book)
    {
        CheckName([.. book.Modes.Select(mode => mode.Name)], PositionFiles.MaxModes);

        // Modes are inferred from the positions only while a book lists none.
        var holdings = book.Accounts.SelectMany(account => account.Holdings);
        Require(book.Modes.Count > 0 || !holdings.Any(h => h.Threshold > book.Assets[h.Asset].Threshold),
            "some positions have the terms of a mode, but the book lists no modes; give it a file of modes");

        var empty = new BookMode(Name, Collateral: [], Borrowable: [], LoanToValue: 0, Threshold: 0, Bonus: 0);
        return Apply(book with { Modes = [.. book.Modes, empty] }, Terms, ModeTerms);
    }

    private PositionBook AddAsset(PositionBook book)
    {
        CheckName([.. book.Assets.Select(asset => asset.Name)], PositionFiles.MaxAssets);
        var hasRates = Terms.Any(stated => stated.Term is { } term && GetSetting(term).IsRate);
        RequireTerms(hasRates ? RateTerms : []);

        var factor = ReadFactor(Terms.First(term => term.IsNamed(Follows)), book);
        var closed = new BookAsset(Name, Price: 1, Threshold: 0, Bonus: 0, factor)
        {
            SupplyCap = 0,
            Supplied = 0,
            Borrowed = 0,
            Cash = 0,
            IsBorrowable = false,
        };
        closed = closed with
        {
            Rates = hasRates ? RateCurve.Flat(0) : null,
            Oracle = Find(Oracle) is { } oracle ? ReadOracle(oracle) : null,
            DepthAt2Percent = Find(Depth)?.ReadDollars(MinDepth, MaxDepth),
        };

        // The price comes first, because a cap can be given in dollars.
        string[] otherNames = [Follows, Oracle, Depth];
        var terms = Terms.Where(term => !otherNames.Any(term.IsNamed)).OrderBy(term => term.Term != BookTerm.Price);
        BookTerm[] allowed = [BookTerm.Price, .. BookSetting.AssetTerms.Except(OpeningTerms)];
        return Apply(book with { Assets = [.. book.Assets, closed] }, terms, allowed, otherNames);
    }

    private PositionBook Apply(
        PositionBook book, IEnumerable<StatedTerm> terms, BookTerm[] allowed, params string[] otherNames)
    {
        foreach (var term in terms)
        {
            var setting = GetSetting(term.RequireTerm(allowed, otherNames));
            book = setting.Apply(book, term.ReadValue(book, setting));
        }

        return book;
    }

    private void CheckName(List<string> taken, int maxCount)
    {
        Require(SafeName.IsSymbol(Name), $"its name must have 1 to {BookCells.MaxNameLength} printable characters");
        Require(taken.Count < maxCount, $"a book can have at most {maxCount} {Noun}s");
        var same = taken.Find(name => name.Equals(Name, StringComparison.OrdinalIgnoreCase));
        Require(same is null, $"the book already has {Diagnostic.Quote(same ?? "")}; change that, or use another name");
    }

    private void RequireTerms(IEnumerable<string> names)
    {
        var missing = names.Where(name => Find(name) is null).ToList();
        Require(missing.Count == 0, $"also give its {string.Join(", ", missing)}");
    }

    private StatedTerm? Find(string name) => Terms.FirstOrDefault(term => term.IsNamed(name));

    private BookSetting GetSetting(BookTerm term) => IsMode ? new(term, Asset: null, Name) : new(term, Name);

    private void Require(bool condition, string advice)
    {
        if (!condition)
        {
            throw new FormatException($"new {Noun} {Diagnostic.Quote(Name)}: {advice}");
        }
    }
}
