using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Formats quantities for sentences: rounded, with units of time spelled out.</summary>
public static class QuantityFormatter
{
    private const double Hour = 3600;
    private const double Day = 86_400;

    /// <summary>The largest count of a unit of time that is preferred to a fraction of a larger unit.</summary>
    private const int MaxCount = 200;

    /// <summary>The usual number of significant digits.</summary>
    private const int Digits = 2;

    /// <summary>The number of significant digits for settings and for values that are close to each other.</summary>
    private const int PreciseDigits = 4;

    private static readonly (double Seconds, string Name)[] TimeUnits =
        [(Day, "day"), (Hour, "hour"), (60, "minute"), (1, "second"), (1e-3, "millisecond")];

    /// <summary>Formats a value, as in "2.4M USD", "15 minutes" or "98.5 %".</summary>
    public static string Format(double value, UnitInfo? unit) => Format(value, unit, Digits);

    /// <summary>Formats two values, with more digits if they would otherwise look equal.</summary>
    public static (string From, string To) FormatPair(double from, double to, UnitInfo? unit)
    {
        var first = Format(from, unit);
        var second = Format(to, unit);
        return first == second && from != to
            ? (Format(from, unit, PreciseDigits), Format(to, unit, PreciseDigits))
            : (first, second);
    }

    /// <summary>Formats a duration, preferring the largest unit in which it is a small integer.</summary>
    public static string FormatDuration(double seconds)
    {
        static bool IsSmallInteger(double count) => count is >= 1 and <= MaxCount && IsInteger(count);
        var unit = TimeUnits.FirstOrDefault(t => IsSmallInteger(seconds / t.Seconds), ChooseTimeUnit(seconds));
        return FormatDuration(seconds, unit, PreciseDigits);
    }

    /// <summary>
    /// Returns the largest unit that fits twice into a duration, as in "90 minutes". Seconds are used from one second
    /// upwards.
    /// </summary>
    private static (double Seconds, string Name) ChooseTimeUnit(double seconds)
    {
        bool Fits((double Seconds, string Name) unit) => Math.Abs(seconds) >= (unit.Seconds > 1 ? 2 : 1) * unit.Seconds;
        var second = TimeUnits.First(unit => unit.Seconds == 1);
        return seconds == 0 ? second : TimeUnits.FirstOrDefault(Fits, TimeUnits[^1]);
    }

    private static string FormatDuration(double seconds, (double Seconds, string Name) unit, int digits)
    {
        var count = QuantityFormat.Number(QuantityFormat.Rounded(seconds / unit.Seconds, digits));
        return $"{count} {unit.Name}{(count == "1" ? "" : "s")}";
    }

    private static bool IsInteger(double value) => Math.Abs(value - Math.Round(value)) < 1e-9;

    private static string Format(double value, UnitInfo? unit, int digits)
    {
        if (double.IsPositiveInfinity(value) && unit?.Symbol == "s")
        {
            return "endless";
        }

        if (!double.IsFinite(value) || unit is null)
        {
            return DisplayUnit.Format(QuantityFormat.Rounded(value, digits), unit);
        }

        if (unit.Symbol == "s")
        {
            return FormatDuration(value, ChooseTimeUnit(value), digits);
        }

        if (DisplayUnit.IsTinyShare(value, unit))
        {
            return DisplayUnit.FormatOneIn(value);
        }

        if (unit.IsCompatibleWith(Fraction.Info))
        {
            // Near 100 %, the complement is rounded, so that 99.97 % does not become 100 %.
            var percent = value is > 0.9 and < 1
                ? 100 - QuantityFormat.Rounded(100 * (1 - value), digits)
                : QuantityFormat.Rounded(Math.Round(100 * value, 6), digits);
            return Math.Round(percent, 8).ToString("0.########", CultureInfo.InvariantCulture) + " %";
        }

        return DisplayUnit.Format(QuantityFormat.Rounded(value, digits), unit);
    }
}
