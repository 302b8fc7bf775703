using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>Infers which price factors are pegged, which a book does not state.</summary>
/// <remarks>
/// A peg needs a price near that of its target, and also a name that refers to the target or a mode for correlated
/// assets that has both, or an oracle that is an exchange rate.
/// Any other factor is volatile. A target is never pegged to a further factor, except to the
/// dollar. All bounds are assumed.
/// </remarks>
public sealed class PegEvidence
{
    private const string Dollar = BookAsset.DollarFactor;

    /// <summary>The largest ratio of two pegged prices. It allows for years of accrued yield, as in wstETH.</summary>
    private const double MaxPriceRatio = 1.4;

    /// <summary>The distance from 1 USD within which a price is unlikely to be a coincidence.</summary>
    private const double ParTolerance = 0.05;

    /// <summary>The size, relative to a factor's largest asset, from which an asset must fit the peg too.</summary>
    private const double MinRelativeValue = 0.1;

    private readonly PositionBook _book;
    private readonly IReadOnlyCollection<string> _ratePriced;
    private readonly List<Factor> _targets = [];

    private PegEvidence(PositionBook book, IReadOnlyCollection<string> ratePriced)
    {
        _book = book;
        _ratePriced = ratePriced;
    }

    /// <summary>Returns the peg of each factor other than USD, by its name.</summary>
    /// <param name="book">The book as its files state it.</param>
    /// <param name="assets">The totals of the assets to consider. They may have other factors than in the book.</param>
    public static IReadOnlyDictionary<string, FactorPeg> Assess(PositionBook book, IEnumerable<AssetExposure> assets)
    {
        // A factor with an exchange rate may have any price.
        var ratePriced = assets.Where(total => total.Asset.Oracle?.Type == OracleType.ExchangeRate);
        var evidence = new PegEvidence(book, [.. ratePriced.Select(total => total.Asset.Factor)]);
        var factors = assets.Where(total => total.Asset.Factor != Dollar).OrderByDescending(GetValue)
            .GroupBy(total => total.Asset.Factor).Select(evidence.CreateFactor).ToList();

        // A factor can follow only an earlier one. Of two related tokens, the collateral must be able to lose its peg.
        var ordered = factors.OrderByDescending(factor => FactorNames.IsMajor(factor.Name))
            .ThenBy(factor => factors.Exists(other => factor.IsNamedAfter(other) || factor.IsSplitFrom(other)))
            .ThenBy(factor => evidence._ratePriced.Contains(factor.Name))
            .ThenByDescending(factor => factor.Borrowed);
        var pegs = new Dictionary<string, FactorPeg>();
        foreach (var factor in ordered)
        {
            var peg = evidence.FindNamedPeg(factor) ?? evidence.FindDollarPeg(factor)
                ?? evidence.FindModePeg(factor) ?? evidence.FindRatePeg(factor);
            pegs[factor.Name] = peg is null ? evidence.ExplainVolatility(factor) : CheckClaim(factor, peg, factors);
            if (peg?.Underlying is null)
            {
                evidence._targets.Add(factor);
            }
        }

        return pegs;
    }

    /// <summary>Returns the peg of each factor that an account holds.</summary>
    public static IReadOnlyDictionary<string, FactorPeg> Assess(PositionBook book) =>
        Assess(book, AssetExposure.Compute(book).Where(total => GetValue(total) > 0));

    private static double GetValue(AssetExposure total) => total.Supplied + total.Borrowed;

    private static bool HasDollarPrice(BookAsset asset) => asset.Price is >= DollarPeg.MinPrice and <= MaxPriceRatio;

    private static bool IsDollar(BookAsset asset) =>
        asset.Factor == Dollar || (HasDollarPrice(asset) && FactorNames.FindCurrency(asset.Factor) == Dollar);

    /// <summary>Weakens the peg of a principal token if it skips the token that the holder receives.</summary>
    private static FactorPeg CheckClaim(Factor factor, FactorPeg peg, List<Factor> factors)
    {
        var claim = factors.Where(factor.IsNamedAfter).MaxBy(other => other.Name.Length);
        return DollarPeg.IsPrincipalToken(factor.Main) && claim is not null && claim.Name != peg.Target
            ? new FactorPeg(peg.Target, $"{peg.Reason}, but it then misses a depeg of {claim.Name}", IsWeak: true)
            : peg;
    }

    private Factor CreateFactor(IGrouping<string, AssetExposure> totals)
    {
        var minValue = MinRelativeValue * GetValue(totals.First());
        var assets = totals.Where(total => GetValue(total) >= minValue)
            .Select(total => _book.Assets[_book.IndexOfAsset(total.Asset.Name)]);
        return new Factor(totals.Key, [.. assets], totals.Sum(total => total.Borrowed));
    }

    private bool IsPricedLike(Factor factor, Factor target) => _ratePriced.Contains(factor.Name)
        || factor.Assets.All(asset => asset.Price / target.Main.Price is >= 1 / MaxPriceRatio and <= MaxPriceRatio);

    private bool SharesMode(Factor factor, Func<BookAsset, bool> isTarget)
    {
        var groups = _book.Modes.Where(mode => mode.Threshold >= DollarPeg.CorrelatedThreshold)
            .Select(mode => mode.Collateral.Union(mode.Borrowable).Select(index => _book.Assets[index]).ToList())
            .Where(members => members.Except(factor.Assets).Any(isTarget));
        return !factor.Assets.Except(groups.SelectMany(members => members)).Any();
    }

    private FactorPeg? FindNamedPeg(Factor factor)
    {
        if (_targets.Find(target => factor.RefersTo(target) && IsPricedLike(factor, target)) is { } named)
        {
            return new FactorPeg(named.Name, "its name and its price agree");
        }

        return _targets.Find(factor.IsSplitFrom) is { } stated
            ? new FactorPeg(stated.Name, "its name and the file of assets agree")
            : null;
    }

    private FactorPeg? FindDollarPeg(Factor factor)
    {
        if (factor.Main.Factor == Dollar)
        {
            return new FactorPeg(Dollar, "it follows USD in the file of assets");
        }

        var isNamed = factor.Currency == Dollar;
        var sharesMode = SharesMode(factor, IsDollar);
        var isPriced = _ratePriced.Contains(factor.Name) || factor.Assets.All(HasDollarPrice);
        if (!isPriced || !(isNamed || sharesMode))
        {
            return null;
        }

        var hint = isNamed ? "its name" : "a mode for correlated assets";
        return factor.IsAtPar || (isNamed && (sharesMode || factor.HasHighThreshold))
            ? new FactorPeg(Dollar, $"{hint} and its price agree")
            : new FactorPeg(Dollar, $"{hint} suggests it, although its price is not at par", IsWeak: true);
    }

    private FactorPeg? FindModePeg(Factor factor) =>
        _targets.Find(target => IsPricedLike(factor, target) && SharesMode(factor, target.Assets.Contains)) is { } found
            ? new FactorPeg(found.Name, "a mode for correlated assets and its price agree")
            : null;

    /// <summary>Returns the peg of a factor with an exchange rate to the nearest price, whatever its name.</summary>
    private FactorPeg? FindRatePeg(Factor factor)
    {
        const string Reason = "its oracle is an exchange rate, and its price agrees";
        if (!_ratePriced.Contains(factor.Name))
        {
            return null;
        }

        double GetRatio(Factor other) =>
            Math.Max(factor.Main.Price / other.Main.Price, other.Main.Price / factor.Main.Price);
        var nearest = _targets.Where(target => GetRatio(target) <= MaxPriceRatio).MinBy(GetRatio);
        var target = HasDollarPrice(factor.Main) ? Dollar : nearest?.Name;
        return target is null ? null : new FactorPeg(target, Reason);
    }

    private FactorPeg ExplainVolatility(Factor factor)
    {
        bool IsTarget(BookAsset asset) => IsDollar(asset) || _targets.Exists(target => target.Assets.Contains(asset));
        var isNamed = factor.Currency == Dollar || _targets.Exists(factor.RefersTo);
        var doubt = factor switch
        {
            _ when FactorNames.IsMajor(factor.Name) => null,
            _ when FactorNames.IsPoolShare(factor.Name) => "its name suggests a share of a pool",
            _ when isNamed => "its price contradicts the peg that its name suggests",
            _ when SharesMode(factor, IsTarget) => "its price contradicts the peg that its mode suggests",
            { HasHighThreshold: true } => "its high threshold does not show to what it may be pegged",
            { IsAtPar: true } => "only its price suggests a peg",
            _ => null,
        };
        return new FactorPeg(null, doubt ?? "nothing ties it to another price of the book", IsWeak: doubt is not null);
    }

    /// <summary>A factor with its debt in dollars and its main assets as the book states them, largest first.</summary>
    private sealed record Factor(string Name, IReadOnlyList<BookAsset> Assets, double Borrowed)
    {
        public string? Currency { get; } = FactorNames.FindCurrency(Name);

        public BookAsset Main => Assets[0];

        public bool IsAtPar => Assets.All(asset => Math.Abs(asset.Price - 1) <= ParTolerance);

        public bool HasHighThreshold => Main.Threshold >= DollarPeg.CorrelatedThreshold;

        public bool IsNamedAfter(Factor other) =>
            FactorNames.IsNamedAfter(Name, other.Name) && !FactorNames.IsPoolShare(Name);

        /// <summary>Returns true if the names are related. Two dollar tokens fail independently.</summary>
        public bool RefersTo(Factor other) =>
            IsNamedAfter(other) || (Currency is not (null or Dollar) && Currency == other.Currency);

        /// <summary>Returns true if the asset follows the other factor in its file, and has it in its name.</summary>
        public bool IsSplitFrom(Factor other) => Name != other.Name && Main.Factor == other.Name
            && Name.Contains(other.Name, StringComparison.OrdinalIgnoreCase);
    }
}
