using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The protocol that a book comes from.</summary>
public enum LendingProtocol
{
    /// <summary>Not stated. The campaign assumes the rules of Aave.</summary>
    Unknown,
    AaveV3,
    Morpho,

    /// <summary>Compound v3 if the accounts owe a single asset, and otherwise Compound v2.</summary>
    Compound,
    Maker,
}

/// <summary>The subject of a <see cref="StarterCampaign"/>.</summary>
/// <param name="Protocol">The protocol whose rules apply.</param>
/// <param name="Proposal">The change to assess, or null to compare cuts for the largest volatile collateral.</param>
public sealed record StarterQuestion(LendingProtocol Protocol = default, BookComparison? Proposal = null)
{
    /// <summary>The known depths, by price factor.</summary>
    public IReadOnlyDictionary<string, StarterDepth> Depths { get; init; } = new Dictionary<string, StarterDepth>();

    /// <summary>The amounts that replace the default limits.</summary>
    public LendingPolicy Policy { get; init; } = new();

    /// <summary>The oracles that the user states, by price factor or asset. They override those of the book.</summary>
    public IReadOnlyDictionary<string, AssetOracle> Oracles { get; init; } = new Dictionary<string, AssetOracle>();

    /// <summary>Returns the names of the price factors that move in the campaign for a book.</summary>
    public IReadOnlyList<string> FindFactors(PositionBook book) =>
        [.. FindPricedAssets(book).Select(asset => asset.Factor).Distinct()];

    /// <summary>Returns the reason why no lender can simulate the proposal, with the remedy, or null.</summary>
    public string? FindObstacle() => Proposal is null ? null : new ProposalRisks(Proposal).FindObstacle();

    /// <summary>Returns the names for which an oracle can be stated: the factors, and then their assets.</summary>
    public IReadOnlyList<string> FindOracleSubjects(PositionBook book)
    {
        var priced = FindPricedAssets(book).ToList();
        var inFiles = priced.Select(asset => book.Assets[book.IndexOfAsset(asset.Name)].Factor);
        var factors = priced.Select(asset => asset.Factor).Union(inFiles).Except([BookAsset.DollarFactor]);
        return [.. factors.Union(priced.Select(asset => asset.Name), StringComparer.OrdinalIgnoreCase)];
    }

    /// <summary>Returns a book as the protocol's exact figures see it.</summary>
    public PositionBook ApplyRules(PositionBook book) =>
        Protocol == LendingProtocol.Morpho ? book.WithUnboundedInflows() : book;

    internal BookReserves GetReserves(PositionBook book) => BookReserves.Get(ApplyRules(book));

    /// <summary>Returns the assets that need a market, each with its factor and any known oracle in the campaign.
    /// </summary>
    /// <remarks>Assets with different oracles do not share a factor. One that states none has its factor's.</remarks>
    internal IEnumerable<BookAsset> FindPricedAssets(PositionBook book)
    {
        var risks = Proposal is null ? null : new ProposalRisks(Proposal);
        var assets = (risks?.SeparateCollaterals() ?? book).Assets;
        var inBook = BookReserves.Get(book).All.Where(reserve => reserve.ListedSupply + reserve.ListedDebt > 0);
        var held = (risks?.HeldAssets ?? inBook.Select(reserve => reserve.Index)).ToList();
        var followers = held.Select(index => book.Assets[index]).ToLookup(asset => asset.Factor);
        foreach (var index in held.Where(index => assets[index].Factor != BookAsset.DollarFactor))
        {
            var stated = book.Assets[index];
            var asset = assets[index];
            var shared = GetFactorOracle(stated.Factor, followers[stated.Factor]);
            var oracle = FindOption(asset.Name) ?? FindOption(asset.Factor) ?? asset.Oracle ?? shared;
            var differs = oracle.GetValueOrDefault() != shared.GetValueOrDefault();
            yield return asset with { Factor = differs ? asset.Name : asset.Factor, Oracle = oracle };
        }
    }

    private AssetOracle? FindOption(string name) => Oracles.TryGetValue(name, out var oracle) ? oracle : null;

    /// <summary>Returns the oracle of a factor, which is that of its own token or else of its first asset.</summary>
    private AssetOracle? GetFactorOracle(string factor, IEnumerable<BookAsset> followers)
    {
        var ownToken = followers.Where(ProposalRisks.IsTokenOfFactor).MinBy(asset => asset.Name.Length);
        var main = ownToken ?? followers.First();
        return factor == BookAsset.DollarFactor ? null : FindOption(factor) ?? FindOption(main.Name) ?? main.Oracle;
    }
}
