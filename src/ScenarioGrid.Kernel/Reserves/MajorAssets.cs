using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The collaterals whose failure has no default limit, because nearly every lender accepts it.</summary>
/// <remarks>The list is assumed. A symbol must match exactly, so a bridged or look-alike token is not on it.</remarks>
public static class MajorAssets
{
    /// <summary>The largest distance from one dollar at which a stablecoin is still on the list (assumed).</summary>
    private const double MaxDepeg = 0.03;

    /// <summary>The symbols.</summary>
    public static IReadOnlyList<string> Symbols { get; } = ["ETH", "WETH", "BTC", "WBTC", "cbBTC", "USDC", "USDT"];

    /// <summary>Returns true if an asset is on the list.</summary>
    public static bool Contains(BookAsset asset) => asset.Name is "USDC" or "USDT"
        ? Math.Abs(asset.Price - 1) <= MaxDepeg
        : Symbols.Contains(asset.Name);
}
