using System.Globalization;
using System.Numerics;

namespace ScenarioGrid.Import.Chains;

/// <summary>An ERC-20 token.</summary>
/// <param name="Address">The token's contract.</param>
/// <param name="Symbol">A name that starts with a letter, and has only letters, digits, '_' and '-'.</param>
/// <param name="Decimals">The number of decimals, from 0 to 36.</param>
internal sealed record Erc20Token(Address Address, string Symbol, int Decimals)
{
    private const int MaxDecimals = 36;
    private const int MaxSymbolLength = 24;

    /// <summary>The symbols of widely used stablecoins whose price is meant to be 1 USD.</summary>
    private static readonly string[] DollarSymbols =
    [
        "USDC", "USDC_e", "USDbC", "USDT", "USDT0", "USDT_e", "DAI", "DAI_e", "WXDAI", "USDS", "GHO", "PYUSD", "RLUSD",
        "LUSD", "FRAX", "crvUSD",
    ];

    /// <summary>The symbol without the suffix that tells tokens with the same symbol apart.</summary>
    public string Stem { get; private init; } = Symbol;

    /// <summary>Whether the symbol is that of a widely used dollar stablecoin. Any token can claim any symbol, so a
    /// price that follows from this must be marked as assumed.</summary>
    public bool HasDollarSymbol => DollarSymbols.Contains(Stem, StringComparer.OrdinalIgnoreCase);

    /// <summary>Reads tokens. If several have the same symbol, the later ones get a number as a suffix.</summary>
    public static async Task<Erc20Token[]> ReadAsync(ChainReader chain, IReadOnlyList<Address> addresses)
    {
        var results = await chain.CallForEachAsync(
            addresses, address => [new(address, "symbol()"), new(address, "decimals()")]);
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var tokens = new List<Erc20Token>();
        foreach (var (address, result) in addresses.Zip(results))
        {
            var stem = CleanSymbol(result[0].Succeeded ? result[0].GetText() : "", address);
            var symbol = stem;
            for (var number = 2; !names.Add(symbol); number++)
            {
                symbol = $"{stem}_{number}";
            }

            tokens.Add(new Erc20Token(address, symbol, (int)result[1].GetInteger(0, 0, MaxDecimals)) { Stem = stem });
        }

        return [.. tokens];
    }

    /// <summary>Formats a fixed-point number exactly, without an exponent or trailing zeros.</summary>
    public static string FormatFixedPoint(BigInteger value, int decimals)
    {
        var digits = BigInteger.Abs(value).ToString(CultureInfo.InvariantCulture).PadLeft(decimals + 1, '0');
        var text = $"{digits[..^decimals]}.{digits[^decimals..]}".TrimEnd('0').TrimEnd('.');
        return value.Sign < 0 ? "-" + text : text;
    }

    /// <summary>Returns the double that is nearest to a fixed-point number.</summary>
    public static double ToDouble(BigInteger value, int decimals) =>
        double.Parse(FormatFixedPoint(value, decimals), CultureInfo.InvariantCulture);

    /// <summary>Converts base units to whole tokens.</summary>
    public double ToTokens(BigInteger units) => ToDouble(units, Decimals);

    /// <summary>Formats base units exactly as whole tokens.</summary>
    public string FormatTokens(BigInteger units) => FormatFixedPoint(units, Decimals);

    private static string CleanSymbol(string text, Address address)
    {
        var symbol = string.Concat(text.Take(MaxSymbolLength)
            .Select(c => char.IsAsciiLetterOrDigit(c) || c == '-' ? c : '_')).Trim('_', '-');
        if (symbol.Length == 0)
        {
            return $"token-{address.ToString()[^6..]}";
        }

        // Tables take the word "null" for an empty cell.
        var isUsable = char.IsAsciiLetter(symbol[0]) && !symbol.Equals("null", StringComparison.OrdinalIgnoreCase);
        return isUsable ? symbol : $"token-{symbol}";
    }
}
