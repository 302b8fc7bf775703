using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The classification of a price source by the text that its function description() returns.</summary>
/// <remarks>
/// The patterns are those of Chainlink's feeds and of Aave's price adapters. No text shows that a source follows the
/// market, because its deployer chooses the text. "Capped USDe / USD" reads the feed of USDT in some of Aave's pools,
/// and the issuer of msyrupUSD writes the price of "msyrupUSD/USD".
/// </remarks>
internal static class OracleDescription
{
    /// <summary>The content of the column oracle, for the provenance of an import.</summary>
    public const string ColumnContent =
        "the type, or empty unless the description says that it ignores the market";

    private const StringComparison IgnoreCase = StringComparison.OrdinalIgnoreCase;
    private const string CappedPrefix = "Capped ";
    private const string RateSuffix = " Exchange Rate";

    public static ContractCall CreateCall(Address source) => new(source, "description()");

    /// <summary>Returns the description, which is empty if the source has none or returns no text.</summary>
    public static string Decode(CallResult result)
    {
        try
        {
            return result.Succeeded ? result.GetText().Trim() : "";
        }
        catch (ImportException)
        {
            return "";
        }
    }

    /// <summary>Returns the oracle of a token, or null if the description does not show it.</summary>
    public static AssetOracle? Classify(string symbol, string description) =>
        FindType(symbol, description) is { } type ? new AssetOracle(type) : null;

    private static OracleType? FindType(string symbol, string description)
    {
        if (description.StartsWith("PT Capped ", IgnoreCase) && description.Contains(" linear discount ", IgnoreCase))
        {
            return symbol.StartsWith("PT", IgnoreCase) ? OracleType.ExchangeRate : null;
        }

        if (description.EndsWith(RateSuffix, IgnoreCase))
        {
            var pair = description[..^RateSuffix.Length].Split(['/', '-'], StringSplitOptions.TrimEntries);
            return pair is [var rated, _] && rated.Equals(symbol, IgnoreCase) ? OracleType.ExchangeRate : null;
        }

        // Aave caps the price of a stablecoin, and the growth of the exchange rate that precedes an underlying's feed.
        var isCapped = description.StartsWith(CappedPrefix, IgnoreCase);
        var chain = isCapped ? description[CappedPrefix.Length..] : description;
        return chain.Split('/', StringSplitOptions.TrimEntries) switch
        {
            ["ONE USD"] => OracleType.Fixed,
            [var name, "USD"] when name.StartsWith("Fixed ", IgnoreCase) => OracleType.Fixed,
            [var name, _, .., "USD"] when isCapped && name.Equals(symbol, IgnoreCase) => OracleType.ExchangeRate,
            _ => null,
        };
    }
}
