using System.Globalization;
using System.Numerics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Import.Results;

/// <summary>Formats numbers for imported files and for messages.</summary>
internal static class ValueText
{
    /// <summary>Returns the shortest text that is parsed to the same number.</summary>
    public static string Exact(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    /// <summary>Formats a fixed-point fraction exactly as a percentage.</summary>
    /// <param name="value">The fraction, multiplied by 10 to the power of <paramref name="decimals"/>.</param>
    /// <param name="decimals">4 for basis points, 18 for a wad and 27 for a ray.</param>
    public static string Percent(BigInteger value, int decimals) => $"{Erc20Token.FormatFixedPoint(value, decimals - 2)} %";

    /// <summary>Formats an amount with three significant digits, such as 36.1M USD.</summary>
    public static string Dollars(double value) =>
        $"{QuantityFormat.Text(QuantityFormat.Rounded(value, 3), Count.Info)} USD";
}
