namespace ScenarioGrid.Engine.Positions;

/// <summary>The rules by which the symbols of different instances match.</summary>
public static class AssetSymbols
{
    /// <summary>Returns true if a symbol names an asset or its wrapped form, as wrsETH does for rsETH.</summary>
    public static bool IsSameOrWrapped(string symbol, string asset) =>
        Normalise(symbol) == Normalise(asset) || Normalise(symbol) == 'W' + Normalise(asset);

    /// <summary>Returns a symbol in upper case and without punctuation. WETH counts as ETH.</summary>
    public static string Normalise(string symbol)
    {
        var name = string.Concat(symbol.Where(char.IsLetterOrDigit)).ToUpperInvariant();
        return name == "WETH" ? "ETH" : name;
    }
}
