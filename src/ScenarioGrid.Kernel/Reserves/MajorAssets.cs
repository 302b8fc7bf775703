using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The collaterals whose failure has no default limit, because nearly every lender accepts it.</summary>
/// <remarks>The list is assumed. A symbol must match exactly, so a bridged or look-alike token is not on it.</remarks>
public static class MajorAssets
{
    /// <summary>The largest distance from one dollar at which a stablecoin is still on the list (assumed).</summary>
    private const double MaxDepeg = 0.03;

    /// <summary>The prices in dollars below which a token only has the symbol of ETH or BTC (assumed).</summary>
    private const double MinEtherPrice = 50;
    private const double MinBitcoinPrice = 1000;

    /// <summary>The symbols.</summary>
    public static IReadOnlyList<string> Symbols { get; } = ["ETH", "WETH", "BTC", "WBTC", "cbBTC", "USDC", "USDT"];

    /// <summary>Returns true if an asset has a symbol on the list, and a price that fits it.</summary>
    public static bool Contains(BookAsset asset) => asset.Name switch
    {
        "ETH" or "WETH" => asset.Price >= MinEtherPrice,
        "BTC" or "WBTC" or "cbBTC" => asset.Price >= MinBitcoinPrice,
        "USDC" or "USDT" => Math.Abs(asset.Price - 1) <= MaxDepeg,
        _ => false,
    };
}
