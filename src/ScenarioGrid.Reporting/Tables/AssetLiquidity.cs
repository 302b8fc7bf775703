using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The market on which liquidators sell an asset.</summary>
/// <param name="DepthAt2Percent">The depth within 2 % of the price, in dollars.</param>
/// <param name="GetSale">Returns the sale that fits within a bonus, or null if the curve is not known.</param>
internal sealed record AssetLiquidity(double DepthAt2Percent, Func<double, double?> GetSale)
{
    /// <summary>Returns the market that the file of assets states, or null.</summary>
    public static AssetLiquidity? FromFile(BookAsset asset) => asset.DepthAt2Percent is { } depth
        ? FromBids(depth, new DepthProfile(depth).CreateBands(isAsk: false), scale: 1)
        : null;

    /// <summary>Returns a market whose bids are multiplied by a scale. The depth already includes it.</summary>
    public static AssetLiquidity FromBids(double depth, IReadOnlyList<DepthBand> bids, double scale) =>
        new(depth, bonus => scale * DepthProfile.GetSaleWithinBonus(bids, bonus));
}
