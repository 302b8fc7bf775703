using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The classification of the oracle of a Morpho Blue market.</summary>
/// <remarks>
/// The usual oracle has no description. It prices the collateral as the product of two base feeds, either of which may
/// be absent. Source: MorphoChainlinkOracleV2.sol.
/// </remarks>
internal static class MorphoOracle
{
    /// <summary>Returns the collateral's oracle, or null if it is not clear. It records the descriptions.</summary>
    public static async Task<AssetOracle?> ClassifyAsync(
        ChainReader chain, MorphoMarket market, Erc20Token collateral, ImportResult result)
    {
        var answers = await chain.CallEachAsync(market.Oracle, "BASE_FEED_1()", "BASE_FEED_2()");
        Address[] sources = answers.All(answer => answer.Succeeded)
            ? [.. answers.Select(answer => answer.GetAddress()).Where(feed => !feed.IsZero)]
            : [market.Oracle];
        var texts = await chain.CallAsync(sources.Select(OracleDescription.CreateCall));
        var descriptions = Array.ConvertAll(texts, OracleDescription.Decode);
        if (descriptions.Any(text => text.Length > 0))
        {
            OracleFacts.AddLabel(result, collateral.Symbol, string.Join("; ", descriptions));
        }

        return Classify(collateral.Stem, descriptions);
    }

    /// <summary>Returns the oracle whose price is the product of some feeds, or null if it is not clear.</summary>
    public static AssetOracle? Classify(string symbol, string[] descriptions)
    {
        // Any other second feed may follow the market of a token that loses its peg together with the collateral.
        var ofToken = descriptions.Where(text => !IsMajorFeed(text)).ToArray();
        return ofToken is [var only] ? OracleDescription.Classify(symbol, only) : null;
    }

    private static bool IsMajorFeed(string description) => description is "ETH / USD" or "BTC / USD";
}
