using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Reporting.Starters;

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

/// <summary>A proposed liquidation threshold for one asset of a book.</summary>
/// <param name="Asset">The collateral.</param>
/// <param name="Threshold">The new threshold, between 0 and 1.</param>
public sealed record ThresholdProposal(BookAsset Asset, double Threshold);

/// <summary>The subject of a <see cref="StarterCampaign"/>.</summary>
/// <param name="Protocol">The protocol whose rules apply.</param>
/// <param name="Proposal">The change to assess, or null to compare cuts for the largest volatile collateral.</param>
public sealed record StarterQuestion(LendingProtocol Protocol = default, ThresholdProposal? Proposal = null)
{
    /// <summary>The known depths, by price factor.</summary>
    public IReadOnlyDictionary<string, StarterDepth> Depths { get; init; } = new Dictionary<string, StarterDepth>();

    /// <summary>The known oracles, by price factor. All others follow the market.</summary>
    public IReadOnlyDictionary<string, StarterOracle> Oracles { get; init; } = new Dictionary<string, StarterOracle>();
}
