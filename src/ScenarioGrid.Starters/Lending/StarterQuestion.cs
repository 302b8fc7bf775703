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

    /// <summary>The known oracles, by price factor. All others follow the market.</summary>
    public IReadOnlyDictionary<string, AssetOracle> Oracles { get; init; } = new Dictionary<string, AssetOracle>();

    /// <summary>Returns the names of the price factors that move in the campaign for a book.</summary>
    public IReadOnlyList<string> FindFactors(PositionBook book) =>
        [.. FindPricedAssets(book).Select(asset => asset.Factor).Distinct()];

    /// <summary>Returns the reason why no lender can simulate the proposal, with the remedy, or null.</summary>
    public string? FindObstacle() => Proposal is null ? null : new ProposalRisks(Proposal).FindObstacle();

    /// <summary>Returns the assets that need a market, each with its factor in the campaign.</summary>
    internal IEnumerable<BookAsset> FindPricedAssets(PositionBook book)
    {
        var risks = Proposal is null ? null : new ProposalRisks(Proposal);
        var assets = (risks?.SeparateCollaterals() ?? book).Assets;
        var held = BookReserves.Get(book).All.Where(reserve => reserve.ListedSupply + reserve.ListedDebt > 0);
        return (risks?.HeldAssets ?? held.Select(reserve => reserve.Index)).Select(index => assets[index])
            .Where(asset => asset.Factor != BookAsset.DollarFactor);
    }
}
