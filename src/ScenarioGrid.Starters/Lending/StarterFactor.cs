using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Starters.Lending;

/// <summary>A price factor of a <see cref="StarterCampaign"/>.</summary>
/// <param name="Name">The name in the column <c>follows</c>.</param>
/// <param name="Assets">The assets that follow it and that an account holds or will hold, largest first.</param>
internal sealed record StarterFactor(string Name, IReadOnlyList<AssetExposure> Assets)
{
    /// <summary>The end of the name of the asset that a bridge locks.</summary>
    public const string LockedSuffix = "-LOCKED";

    /// <summary>The name of its market in the file of markets, or null if the market is assumed.</summary>
    public string? FittedMarket { get; private init; }

    /// <summary>The keys that its market has in the file of markets.</summary>
    public IReadOnlyList<string> FittedKeys { get; private init; } = [];

    /// <summary>The factor of its assets in their file. It differs for an asset that is priced separately.</summary>
    public string? FileFactor { get; private init; }

    /// <summary>The peg that the book suggests, with the reason.</summary>
    public FactorPeg Peg { get; private init; } = new(null, "");

    /// <summary>The oracle that the user or the book states, or null.</summary>
    public AssetOracle? StatedOracle { get; init; }

    /// <summary>The oracle in the campaign. Unless one is stated, it follows the market.</summary>
    public AssetOracle Oracle => StatedOracle.GetValueOrDefault();

    /// <summary>Whether its price appears to be tied to another, even one that the book lacks.</summary>
    public bool AppearsPegged => HasKnownPeg || FactorNames.IsStakedEther(Name);

    /// <summary>The factor to which it is pegged, or null.</summary>
    public StarterFactor? PegTarget { get; private init; }

    /// <summary>The factor whose market its own market follows, or null. A fitted market follows no other.</summary>
    public StarterFactor? Underlying => FittedMarket is null ? PegTarget : null;

    /// <summary>Whether the book suggests a peg to another factor or to the dollar.</summary>
    public bool HasKnownPeg => Peg.Target is not null;

    /// <summary>Whether the campaign models that peg with a <c>peg-market</c>.</summary>
    public bool IsPegged => FittedMarket is null && HasKnownPeg;

    /// <summary>Whether it is the price of ether itself.</summary>
    public bool IsEther => PegTarget is null && Name.ToUpperInvariant() is "ETH" or "WETH";

    /// <summary>Whether it is the price of bitcoin itself.</summary>
    public bool IsBitcoin => PegTarget is null && Name.ToUpperInvariant() is "BTC" or "WBTC";

    /// <summary>The asset class of its market. A choice in the file of markets takes precedence.</summary>
    public string AssetClass => this switch
    {
        { FittedAssetClass: { } stated } => stated,
        { AppearsPegged: true } => "pegged",
        { IsEther: true } or { IsBitcoin: true } => "major",
        _ => "long-tail",
    };

    /// <summary>Whether its market is thin.</summary>
    public bool IsLongTail => AssetClass == "long-tail";

    /// <summary>The price of its largest asset in dollars.</summary>
    public double Price => Assets[0].Asset.Price;

    /// <summary>The name with which the names of its instances begin. It starts with a letter.</summary>
    public string Prefix => InstanceNames.Derive(Name) + Ending;

    /// <summary>The name of its market.</summary>
    public string Market => FittedMarket ?? (IsPrefixTaken ? $"{Prefix}-market" : Prefix);

    /// <summary>The suffix that distinguishes its prefix from that of a larger factor.</summary>
    private string Ending { get; init; } = "";

    private bool IsPrefixTaken { get; init; }

    private string? FittedAssetClass { get; init; }

    /// <summary>Returns the factors of a book, largest first.</summary>
    /// <param name="book">The book as its files state it.</param>
    /// <param name="assets">The totals of the assets that need a market.</param>
    /// <param name="pegs">The peg of each factor.</param>
    /// <param name="markets">The instances of the file of markets. Each must have the name of a factor or an asset.
    /// </param>
    /// <param name="problems">Receives an error for each market that cannot be assigned to a factor.</param>
    public static StarterFactor[] Find(
        PositionBook book, IEnumerable<AssetExposure> assets, IReadOnlyDictionary<string, FactorPeg> pegs,
        IEnumerable<SpecEntry> markets, DiagnosticBag problems)
    {
        string GetFileFactor(BookAsset asset) => book.Assets[book.IndexOfAsset(asset.Name)].Factor;
        var factors = assets.OrderByDescending(total => total.Supplied + total.Borrowed)
            .GroupBy(total => total.Asset.Factor, (name, totals) => new StarterFactor(name, [.. totals]))
            .ToArray();
        var endings = InstanceNames.GetEndings([.. factors.Select(factor => factor.Prefix)]);
        factors = [.. factors.Zip(endings, (factor, ending) => factor with { Ending = ending })];
        factors = Array.ConvertAll(factors, factor => factor with
        {
            IsPrefixTaken = factor.Prefix is "chain" or "lending",
            FileFactor = GetFileFactor(factor.Assets[0].Asset),
            Peg = pegs[factor.Name],
            StatedOracle = factor.Assets.Select(total => total.Asset.Oracle).FirstOrDefault(known => known is not null),
        });
        foreach (var market in markets)
        {
            Assign(factors, market, problems);
        }

        return Array.ConvertAll(factors, factor => factor with { PegTarget = factor.FindUnderlying(factors) });
    }

    /// <summary>Returns true if the factor's oracle is unknown, and a market feed must not be assumed.</summary>
    /// <remarks>
    /// That holds for a pegged factor, unless it was separated from the dollar or a volatile factor and keeps that
    /// market feed. On Morpho it holds for all but the major assets, because anyone can choose a market's oracle.
    /// </remarks>
    /// <param name="factors">All factors of the campaign.</param>
    /// <param name="isOnMorpho">True if the lender follows the rules of Morpho Blue.</param>
    /// <param name="lookAlikes">The symbols of major assets that stand for other tokens in the book.</param>
    public bool LacksOracle(IEnumerable<StarterFactor> factors, bool isOnMorpho, IEnumerable<string> lookAlikes)
    {
        var isPegged = AppearsPegged && factors.Any(inFile => inFile.Name == FileFactor && inFile.AppearsPegged);
        var isMajor = Assets.All(total => MajorAssets.Contains(total.Asset) && !lookAlikes.Contains(total.Asset.Name));
        return StatedOracle is null && (isPegged || (isOnMorpho && !isMajor));
    }

    /// <summary>Returns the factor with a market that has none of some names, as a lender may have that of a token.
    /// </summary>
    public StarterFactor Avoid(IReadOnlyCollection<string> names) =>
        this with { IsPrefixTaken = names.Contains(Prefix), PegTarget = PegTarget?.Avoid(names) };

    /// <summary>Returns the factor of a bridged token, after one for the locked asset if it has no other peg.</summary>
    public StarterFactor[] AsBridged()
    {
        var locked = this with { Name = Name + LockedSuffix, StatedOracle = null };
        var peg = new FactorPeg(locked.Name, "a bridge backs it");
        return HasKnownPeg ? [this] : [locked, this with { Peg = peg, PegTarget = locked }];
    }

    private static void Assign(StarterFactor[] factors, SpecEntry market, DiagnosticBag problems)
    {
        bool Matches(string name) => name.Equals(market.Key, StringComparison.OrdinalIgnoreCase);
        var index = Array.FindIndex(factors, factor => Matches(factor.Name) || Matches(factor.Prefix));
        if (index < 0)
        {
            index = Array.FindIndex(factors, factor => factor.Assets.Any(total => Matches(total.Asset.Name)));
        }

        if (index < 0)
        {
            index = Array.FindIndex(factors, factor => AssetSymbols.IsSameOrWrapped(factor.Name, market.Key));
        }

        if (index < 0)
        {
            var names = string.Join(", ", factors.Select(factor => factor.Prefix));
            problems.Add(market.Value, "UNKNOWN_REF", $"the market {Diagnostic.Quote(market.Key)} is not named after a "
                + $"price factor of the book ({names}); remove it, or rename it with 'calibrate --name'");
        }
        else if (factors[index].FittedMarket is { } other)
        {
            problems.Add(market.Value, "DUPLICATE", $"the markets {other} and {market.Key} both describe the price "
                + $"factor {factors[index].Name}; remove one, or give their assets separate factors in 'follows'");
        }
        else
        {
            var entries = (market.Value as SpecMap)?.Entries ?? [];
            var assetClass = entries.FirstOrDefault(entry => entry.Key == "assetClass")?.Value as SpecScalar;
            factors[index] = factors[index] with
            {
                FittedMarket = market.Key,
                FittedKeys = [.. entries.Select(entry => entry.Key)],
                FittedAssetClass = assetClass?.Text,
            };
        }
    }

    private StarterFactor? FindUnderlying(StarterFactor[] factors) =>
        Array.Find(factors, other => other.Name == Peg.Underlying);
}
