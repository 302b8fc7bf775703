using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The totals of one asset.</summary>
/// <param name="Asset">The asset.</param>
/// <param name="Supplied">The value supplied, in dollars.</param>
/// <param name="Borrowed">The value borrowed, in dollars.</param>
/// <param name="MeanThreshold">The threshold of its positions, including those in e-mode, weighted by the amount
/// supplied. It is the asset's own threshold if nothing is supplied.</param>
public sealed record AssetExposure(BookAsset Asset, double Supplied, double Borrowed, double MeanThreshold)
{
    /// <summary>Computes the totals of every asset, in the order of the book.</summary>
    public static AssetExposure[] Compute(PositionBook book)
    {
        var supplied = new double[book.Assets.Count];
        var borrowed = new double[book.Assets.Count];
        var limit = new double[book.Assets.Count];
        foreach (var holding in book.Accounts.SelectMany(account => account.Holdings))
        {
            supplied[holding.Asset] += holding.Supplied;
            borrowed[holding.Asset] += holding.Borrowed;
            limit[holding.Asset] += holding.Supplied * book.GetThreshold(holding);
        }

        return [.. book.Assets.Select((asset, i) => new AssetExposure(
            asset, supplied[i] * asset.Price, borrowed[i] * asset.Price,
            supplied[i] > 0 ? limit[i] / supplied[i] : asset.Threshold))];
    }
}
