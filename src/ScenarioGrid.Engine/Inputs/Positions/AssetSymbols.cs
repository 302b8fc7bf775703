namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The rules by which the symbols of different instances match.</summary>
public static class AssetSymbols
{
    /// <summary>Returns true if a symbol names an asset or its wrapped form, as wrsETH does for rsETH.</summary>
    public static bool IsSameOrWrapped(string symbol, string asset) =>
        Normalise(symbol) == Normalise(asset) || Normalise(symbol) == 'W' + Normalise(asset);

    /// <summary>Returns the token for which a principal token is redeemed, such as rsETH for PT-rsETH-25JUN2026.
    /// </summary>
    public static string? FindRedeemed(string symbol) =>
        symbol.Split('-', '_') is ["PT" or "pt", { Length: > 0 } token, ..] ? token : null;

    /// <summary>Returns true if a symbol contains that of an asset, or names its unwrapped form.</summary>
    public static bool Resembles(string symbol, string asset) =>
        Normalise(symbol).Contains(Normalise(asset), StringComparison.Ordinal) || IsSameOrWrapped(asset, symbol);

    /// <summary>Returns a symbol in upper case and without punctuation. WETH counts as ETH.</summary>
    public static string Normalise(string symbol)
    {
        var name = string.Concat(symbol.Where(char.IsLetterOrDigit)).ToUpperInvariant();
        return name == "WETH" ? "ETH" : name;
    }
}
