using System.Text.RegularExpressions;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The symbol of a derivative in ccxt, such as ETH/USDT:USDT or BTC/USD:BTC-260327-60000-P.</summary>
/// <param name="Base">The underlying coin.</param>
/// <param name="Settlement">The coin of the margin and the profit.</param>
/// <param name="IsOption">True for an option, and false for a future.</param>
internal sealed partial record UnifiedSymbol(string Base, string Settlement, bool IsOption)
{
    /// <summary>True if it settles in a dollar stablecoin.</summary>
    public bool SettlesInDollars => Settlement.Contains("USD", StringComparison.Ordinal) || Settlement == "DAI";

    /// <summary>Parses a symbol, or returns null for any other text.</summary>
    public static UnifiedSymbol? Parse(string text) => Pattern().Match(text) is { Success: true, Groups: var parts }
        ? new(parts["base"].Value, parts["settlement"].Value, parts["rest"].Value is [.., '-', 'C' or 'P'])
        : null;

    /// <summary>Returns a name for each symbol among an exchange's markets that can be part of a campaign's keys.
    /// </summary>
    /// <remarks>It is the base coin if only one market has it, and otherwise the symbol with hyphens.</remarks>
    public static Dictionary<string, string> CreateNames(IReadOnlyList<string> markets)
    {
        var names = new Dictionary<string, string>();
        foreach (var coin in markets.GroupBy(market => Parse(market)?.Base ?? market, StringComparer.OrdinalIgnoreCase))
        {
            foreach (var symbol in coin.Where(market => Parse(market) is not null))
            {
                var name = coin.Count() == 1 ? coin.Key : symbol.Replace('/', '-').Replace(':', '-');
                names[symbol] = markets.Contains(name) ? symbol : name;
            }
        }

        return names;
    }

    [GeneratedRegex(@"^(?<base>[A-Za-z0-9]{1,30})/[A-Za-z0-9]{1,30}:(?<settlement>[A-Za-z0-9]{1,30})(?<rest>-.*)?\z")]
    private static partial Regex Pattern();
}
