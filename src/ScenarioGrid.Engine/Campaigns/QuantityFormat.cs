using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The formatting of settings and other inputs with their units.</summary>
public static class QuantityFormat
{
    /// <summary>The text for an undefined value, such as a measure of an event that never occurred.</summary>
    public const string NoData = "no data";

    /// <summary>A format without an exponent, because 81720 is easier to read than 8.172E+04.</summary>
    private const string FixedPointFormat = "0.##########";

    /// <summary>
    /// Formats a value with the given suffix, such as 0.83 as "83 %". If there is no suffix or the number would be
    /// long, a suitable unit is chosen instead.
    /// </summary>
    public static string Text(double value, UnitInfo? unit, UnitSuffix suffix)
    {
        if (unit is null || suffix.Suffix.Length == 0 || (suffix.Factor == 1 && Math.Abs(value) >= 1e4))
        {
            return Text(value, unit);
        }

        if (suffix.Suffix is ['U', 'S', 'D', '/', .. var period])
        {
            return $"{Text(Divide(value, suffix.Factor), Usd.Info)}/{period}";
        }

        var space = char.IsLetter(suffix.Suffix[0]) && suffix.Suffix.Length == 1 ? "" : " ";
        return Number(Divide(value, suffix.Factor)) + space + suffix.Suffix;
    }

    /// <summary>
    /// Formats a value in a suitable unit: seconds as "30 min", fractions as "83 %", large amounts with k, M or B.
    /// </summary>
    public static string Text(double value, UnitInfo? unit)
    {
        if (unit is null || !double.IsFinite(value))
        {
            return double.IsNaN(value) ? NoData : Number(value);
        }

        if (unit.Symbol == "s")
        {
            return Duration(value);
        }

        if (unit.IsCompatibleWith(Fraction.Info))
        {
            return Math.Abs(value) is > 0 and < 0.001
                ? Number(value * 10_000) + " bps"
                : Number(value * 100) + " %";
        }

        var rate = ChooseRateSuffix(unit, Math.Abs(value));
        if (rate is { Suffix: not null, Factor: not 1 })
        {
            return Text(value, unit, rate);
        }

        var (scaled, magnitude) = Math.Abs(value) switch
        {
            >= 1e9 => (value / 1e9, "B"),
            >= 1e6 => (value / 1e6, "M"),
            >= 1e4 => (value / 1e3, "k"),
            _ => (value, ""),
        };
        return $"{Number(scaled)}{magnitude} {rate.Suffix ?? unit.Symbol}".Trim();
    }

    /// <summary>Formats the value of a parameter, which is "none" for a limit that is not set.</summary>
    public static string Setting(double value, UnitInfo? unit, UnitSuffix suffix) =>
        value is Quantity.None ? Quantity.NoneText : Text(value, unit, suffix);

    /// <summary>Formats an input that has no suffix of its own. A rate gets its usual one, as in "93 %/yr".</summary>
    public static string Input(double value, UnitInfo? unit) => value switch
    {
        double.NaN => NoData,
        double.PositiveInfinity => "\u221e",
        double.NegativeInfinity => "\u2212\u221e",
        _ => Text(value, unit),
    };

    /// <summary>Returns true for a unit such as "1/yr" or "1/s".</summary>
    public static bool IsRate([NotNullWhen(true)] UnitInfo? unit) => unit?.Symbol is ['1', '/', ..];

    /// <summary>Chooses a multiple per year for a rate from 1,000 % upwards, and otherwise a percentage.</summary>
    /// <returns>The suffix, or the default value if the unit is not a rate or has no such suffix.</returns>
    public static UnitSuffix ChooseRateSuffix(UnitInfo? unit, double size) => IsRate(unit)
        ? unit.Suffixes.FirstOrDefault(
            a => size >= 10 && a.Suffix == "/yr", unit.Suffixes.FirstOrDefault(a => a.Suffix.StartsWith('%')))
        : default;

    /// <summary>Formats the value of a parameter so that it parses back to exactly the same number.</summary>
    public static string Exact(double value, UnitInfo unit)
    {
        ArgumentNullException.ThrowIfNull(unit);
        if (value is Quantity.None)
        {
            return Quantity.NoneText;
        }

        var suffix = unit.AllowsNoSuffix ? "" : unit.Suffixes.First(a => a.Factor == 1).Suffix;
        return $"{value.ToString("R", CultureInfo.InvariantCulture)} {suffix}".TrimEnd();
    }

    /// <summary>Formats a number with at most four significant digits. Integers below 1e7 are shown in full.</summary>
    public static string Number(double value)
    {
        if (!double.IsFinite(value))
        {
            return value.ToString(CultureInfo.InvariantCulture);
        }

        if (value == Math.Round(value) && Math.Abs(value) < 1e7)
        {
            return value.ToString("0", CultureInfo.InvariantCulture);
        }

        return Math.Abs(value) is >= 1e-6 and < 1e15
            ? Rounded(value, 4).ToString(FixedPointFormat, CultureInfo.InvariantCulture)
            : value.ToString("G4", CultureInfo.InvariantCulture);
    }

    /// <summary>Rounds a value to the given number of significant digits.</summary>
    public static double Rounded(double value, int digits) => double.IsFinite(value)
        ? double.Parse(value.ToString($"G{digits}", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture)
        : value;

    /// <summary>
    /// Computes value / factor. To avoid the rounding error of a factor such as 0.01, it multiplies by the integer
    /// inverse instead.
    /// </summary>
    public static double Divide(double value, double factor)
    {
        var inverse = Math.Round(1 / factor);
        return factor < 1 && Math.Abs(inverse * factor - 1) < 1e-12 ? Math.Round(value * inverse, 10) : value / factor;
    }

    private static string Duration(double seconds) => Math.Abs(seconds) switch
    {
        >= 2 * TimeSpan.SecondsPerDay => Number(seconds / TimeSpan.SecondsPerDay) + " d",
        >= 2 * TimeSpan.SecondsPerHour => Number(seconds / TimeSpan.SecondsPerHour) + " h",
        >= 2 * TimeSpan.SecondsPerMinute => Number(seconds / TimeSpan.SecondsPerMinute) + " min",
        _ => Number(seconds) + " s",
    };
}
