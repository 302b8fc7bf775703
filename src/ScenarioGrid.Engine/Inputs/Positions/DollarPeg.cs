using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The evidence in a book on whether a token is worth about a dollar. All bounds are assumed.</summary>
public static partial class DollarPeg
{
    /// <summary>The lowest usual price of a dollar token. It allows for the discount of a principal token.</summary>
    public const double MinPrice = 0.8;

    /// <summary>The liquidation threshold from which a lender evidently regards assets as correlated.</summary>
    public const double CorrelatedThreshold = 0.9;

    /// <summary>The highest usual price of a dollar token. It allows for years of accrued yield.</summary>
    internal const double MaxPrice = 1.4;

    private const double MinParPrice = 0.98;

    /// <summary>The usual prices of Compound v2's deposit tokens, which are issued at 0.02.</summary>
    private const double MinDepositPrice = 0.02;
    private const double MaxDepositPrice = 0.03;

    /// <summary>Returns true if an asset follows USD, but costs clearly less than such a token usually does.</summary>
    public static bool IsLost(BookAsset asset)
    {
        ArgumentNullException.ThrowIfNull(asset);
        var isDeposit =
            asset is { Name: ['c', >= 'A' and <= 'Z', ..], Price: >= MinDepositPrice and <= MaxDepositPrice };
        var floor = IsPrincipalToken(asset) ? MinPrice : MinParPrice;
        return asset.Factor == BookAsset.DollarFactor && asset.Price < floor && !isDeposit;
    }

    /// <summary>Returns true if the symbol is that of a token that trades at a discount until it matures.</summary>
    public static bool IsPrincipalToken(BookAsset asset) => asset is { Name: ['P' or 'p', 'T' or 't', '-' or '_', ..] };

    /// <summary>Returns true if an asset's name, or a mode for correlated assets, ties it to the dollar.</summary>
    internal static bool IsSuggested(PositionBook book, int index)
    {
        var name = book.Assets[index].Name;
        var correlated = book.Modes.Where(mode => mode.Threshold >= CorrelatedThreshold)
            .Select(mode => mode.Collateral.Union(mode.Borrowable).ToList())
            .Where(members => members.Contains(index)).SelectMany(members => members);
        return (DollarName().IsMatch(name) && !PoolName().IsMatch(name))
            || correlated.Any(other => book.Assets[other].Factor == BookAsset.DollarFactor);
    }

    [GeneratedRegex("USD|(DAI|GHO|FRAX)$", RegexOptions.IgnoreCase)]
    private static partial Regex DollarName();

    [GeneratedRegex("ETH|BTC|^(LP|BPT|GM|VAMM)|(LP|BPT)$", RegexOptions.IgnoreCase)]
    private static partial Regex PoolName();
}
