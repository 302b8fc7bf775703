using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The hints in the names of price factors. <see cref="PegEvidence"/> checks them against the book.</summary>
public static partial class FactorNames
{
    /// <summary>The dollar price below which a token is neither ETH nor BTC, whatever its name (assumed).</summary>
    public const double MinMajorPrice = 50;

    private const int MinUnderlyingLength = 3;

    /// <summary>Returns true for the usual names of ETH and BTC.</summary>
    public static bool IsMajor(string name) =>
        name.ToUpperInvariant() is "ETH" or "WETH" or "ETHER" or "BTC" or "WBTC" or "BITCOIN";

    /// <summary>Returns true if both the whole name and the dollar price are those of ETH or BTC.</summary>
    internal static bool IsMajor(string name, double price) => IsMajor(name) && price >= MinMajorPrice;

    /// <summary>Returns true if a name refers to the dollar alone, as USDT and DAI do.</summary>
    public static bool IsDollar(string name) => FindCurrency(name) == BookAsset.DollarFactor;

    /// <summary>Returns true for Lido's stETH and its wrapped form.</summary>
    public static bool IsStakedEther(string name) => name.ToUpperInvariant() is "STETH" or "WSTETH";

    /// <summary>Returns true if a name extends another, as STETH does ETH and SAVAX does the wrapped WAVAX.</summary>
    /// <remarks>The maturity at the end of a principal token's name is ignored.</remarks>
    internal static bool IsNamedAfter(string name, string other)
    {
        var stem = Maturity().Replace(name, "");
        var root = other is ['W' or 'w', .. { Length: >= MinUnderlyingLength } unwrapped] ? unwrapped : other;
        return name != other && root.Length >= MinUnderlyingLength && root.Length < stem.Length
            && stem.EndsWith(root, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns USD, ETH or BTC if a name refers to that currency alone, and otherwise null.</summary>
    internal static string? FindCurrency(string name) =>
        IsPoolShare(name) ? null : FindCurrencies(name).SingleOrDefault();

    /// <summary>Returns true if a name has several currencies, or one and a usual mark of a pool's share.</summary>
    internal static bool IsPoolShare(string name) => FindCurrencies(name).Count() > (PoolMark().IsMatch(name) ? 0 : 1);

    private static IEnumerable<string> FindCurrencies(string name) => Currency().Matches(name.ToUpperInvariant())
        .Select(match => match.Value is "ETH" or "BTC" ? match.Value : BookAsset.DollarFactor).Distinct();

    [GeneratedRegex("ETH|BTC|USD|DAI|GHO$|FRAX$")]
    private static partial Regex Currency();

    [GeneratedRegex("^(LP|BPT|GM|VAMM)|(LP|BPT)$", RegexOptions.IgnoreCase)]
    private static partial Regex PoolMark();

    [GeneratedRegex("[-_]?[0-9]{1,2}[A-Za-z]{3}[0-9]{2,4}$")]
    private static partial Regex Maturity();
}
