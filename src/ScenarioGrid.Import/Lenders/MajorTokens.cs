using ScenarioGrid.Import.Chains;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The contracts of the <see cref="MajorAssets"/>. Anyone can give a token one of their symbols.</summary>
internal static class MajorTokens
{
    private const long Ethereum = 1;
    private const long Optimism = 10;
    private const long Base = 8453;
    private const long Arbitrum = 42161;

    private static readonly Dictionary<(long ChainId, string Symbol), string> Addresses = new()
    {
        [(Ethereum, "WETH")] = "0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2",
        [(Ethereum, "WBTC")] = "0x2260FAC5E5542a773Aa44fBCfeDf7C193bc2C599",
        [(Ethereum, "cbBTC")] = "0xcbB7C0000aB88B473b1f5aFd9ef808440eed33Bf",
        [(Ethereum, "USDC")] = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48",
        [(Ethereum, "USDT")] = "0xdAC17F958D2ee523a2206206994597C13D831ec7",
        [(Optimism, "WETH")] = "0x4200000000000000000000000000000000000006",
        [(Base, "WETH")] = "0x4200000000000000000000000000000000000006",
        [(Base, "cbBTC")] = "0xcbB7C0000aB88B473b1f5aFd9ef808440eed33Bf",
        [(Base, "USDC")] = "0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913",
        [(Arbitrum, "WETH")] = "0x82aF49447D8a07e3bd95BD0d56f35241523fBab1",
        [(Arbitrum, "USDC")] = "0xaf88d065e77c8cC2239327C5EDb3A432268e5831",
    };

    /// <summary>Returns true if a token has the symbol of a major asset, but is not known to be that asset.</summary>
    public static bool IsLookAlike(long chainId, string symbol, Address address)
    {
        var known = Addresses.GetValueOrDefault((chainId, symbol));
        return MajorAssets.Symbols.Contains(symbol)
            && !address.ToString().Equals(known, StringComparison.OrdinalIgnoreCase);
    }
}
