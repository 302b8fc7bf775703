using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The totals of one asset.</summary>
/// <param name="Asset">The asset.</param>
/// <param name="Supplied">The value supplied, in dollars.</param>
/// <param name="Borrowed">The value borrowed, in dollars.</param>
public sealed record AssetExposure(BookAsset Asset, double Supplied, double Borrowed)
{
    /// <summary>Computes the totals of every asset, in the order of the book.</summary>
    internal static AssetExposure[] Compute(PositionBook book)
    {
        var supplied = new double[book.Assets.Count];
        var borrowed = new double[book.Assets.Count];
        foreach (var holding in book.Accounts.SelectMany(account => account.Holdings))
        {
            supplied[holding.Asset] += holding.Supplied;
            borrowed[holding.Asset] += holding.Borrowed;
        }

        return [.. book.Assets.Select(
            (asset, i) => new AssetExposure(asset, supplied[i] * asset.Price, borrowed[i] * asset.Price))];
    }
}
