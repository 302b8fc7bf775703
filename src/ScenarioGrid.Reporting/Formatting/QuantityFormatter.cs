using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Quantities as a person says them: rounded, and times in words.</summary>
public static class QuantityFormatter
{
    private const double Hour = 3600;
    private const double Day = 86_400;

    /// <summary>Digits of an outcome, and of one that has to be told from another near it.</summary>
    private const int Digits = 2;
    private const int DigitsMore = 4;

    private static readonly (double Seconds, string Name)[] Times =
        [(Day, "day"), (Hour, "hour"), (60, "minute"), (1, "second"), (1e-3, "millisecond")];

    /// <summary>"2.4M USD", "15 minutes", "98.5 %".</summary>
    public static string Text(double value, UnitInfo? unit) => Text(value, unit, Digits);

    /// <summary>Two values with as many digits as tell them apart.</summary>
    public static (string From, string To) Pair(double from, double to, UnitInfo? unit)
    {
        var first = Text(from, unit);
        var second = Text(to, unit);
        return first == second && from != to
            ? (Text(from, unit, DigitsMore), Text(to, unit, DigitsMore))
            : (first, second);
    }

    /// <summary>A time in the largest unit in which it is whole, else in the one that suits it.</summary>
    public static string Time(double seconds)
    {
        var whole = Times.FirstOrDefault(
            t => seconds >= t.Seconds && IsWhole(seconds / t.Seconds), SuitableFor(seconds));
        return Time(seconds, whole, DigitsMore);
    }

    /// <summary>The largest unit of which there are two; people say 1.1 seconds, but 90 minutes.</summary>
    private static (double Seconds, string Name) SuitableFor(double seconds) => seconds == 0
        ? Times[3] : Times.FirstOrDefault(t => Math.Abs(seconds) >= (t.Seconds > 1 ? 2 : 1) * t.Seconds, Times[^1]);

    private static string Time(double seconds, (double Seconds, string Name) unit, int digits)
    {
        var count = QuantityFormat.Number(QuantityFormat.Rounded(seconds / unit.Seconds, digits));
        return $"{count} {unit.Name}{(count == "1" ? "" : "s")}";
    }

    private static bool IsWhole(double value) => Math.Abs(value - Math.Round(value)) < 1e-9;

    private static string Text(double value, UnitInfo? unit, int digits)
    {
        if (double.IsPositiveInfinity(value) && unit?.Symbol == "s")
        {
            return "endless";
        }

        if (!double.IsFinite(value) || unit is null)
        {
            return DisplayUnit.Text(QuantityFormat.Rounded(value, digits), unit);
        }

        if (unit.Symbol == "s")
        {
            return Time(value, SuitableFor(value), digits);
        }

        if (DisplayUnit.IsOdds(value, unit))
        {
            return DisplayUnit.OneIn(value);
        }

        if (unit.IsCompatibleWith(Fraction.Info))
        {
            // 99.97 % is not 100 %: near one, what is missing is rounded.
            var percent = value is > 0.9 and < 1
                ? 100 - QuantityFormat.Rounded(100 * (1 - value), digits)
                : QuantityFormat.Rounded(Math.Round(100 * value, 6), digits);
            return Math.Round(percent, 8).ToString("0.########", CultureInfo.InvariantCulture) + " %";
        }

        return DisplayUnit.Text(QuantityFormat.Rounded(value, digits), unit);
    }
}
