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

    /// <summary>Formats a computed number with 12 significant digits, which hides the rounding of doubles.</summary>
    public static string Precise(double value) => value.ToString("G12", CultureInfo.InvariantCulture);

    /// <summary>Formats a fixed-point fraction exactly as a percentage.</summary>
    /// <param name="value">The fraction, multiplied by 10 to the power of <paramref name="decimals"/>.</param>
    /// <param name="decimals">4 for basis points, 18 for a wad and 27 for a ray.</param>
    public static string Percent(BigInteger value, int decimals) =>
        $"{Erc20Token.FormatFixedPoint(value, decimals - 2)} %";

    /// <summary>Formats a fraction as a percentage with at most four significant digits.</summary>
    public static string Percent(double fraction) => $"{QuantityFormat.Number(100 * fraction)} %";

    /// <summary>Formats a number with at most four significant digits, such as 1.25M.</summary>
    public static string Number(double value) => QuantityFormat.Text(value, Count.Info);

    /// <summary>Formats a duration exactly, in the largest unit that divides it.</summary>
    public static string Duration(long seconds) => seconds switch
    {
        0 => "0s",
        _ when seconds % TimeSpan.SecondsPerDay == 0 => $"{seconds / TimeSpan.SecondsPerDay}d",
        _ when seconds % TimeSpan.SecondsPerHour == 0 => $"{seconds / TimeSpan.SecondsPerHour}h",
        _ when seconds % TimeSpan.SecondsPerMinute == 0 => $"{seconds / TimeSpan.SecondsPerMinute}min",
        _ => $"{seconds}s",
    };

    /// <summary>Formats a duration in a suitable unit, with at most four significant digits.</summary>
    public static string RoundedDuration(long seconds) => QuantityFormat.Text(seconds, Second.Info);

    /// <summary>Formats seconds since 1970 in ISO 8601.</summary>
    public static string Time(long timestamp) =>
        DateTimeOffset.FromUnixTimeSeconds(timestamp).ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <summary>Formats an amount with three significant digits, such as 36.1M USD.</summary>
    public static string Dollars(double value) =>
        $"{QuantityFormat.Text(QuantityFormat.Rounded(value, 3), Count.Info)} USD";
}
