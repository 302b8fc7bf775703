using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The formatting of results, with three significant digits unless a limit requires more.</summary>
public static class Figures
{
    private const int Digits = 3;
    private const int MaxDigits = 17;
    private const double Cent = 0.01;
    private const double SecondsPerDay = 86_400;
    private const double DaysPerYear = 365;

    /// <summary>The smallest probability that is written as "1 in N".</summary>
    private const double MinRareShare = 1e-11;

    /// <summary>The probability below which a value is written as "1 in N" if its limit is.</summary>
    private const double RareShare = 0.01;

    /// <summary>Formats a value so that it is never rounded across or onto one of the limits.</summary>
    /// <remarks>A share is also never rounded onto 100 %.</remarks>
    public static string Format(double value, UnitInfo unit, params double[] limits)
    {
        if (!double.IsFinite(value))
        {
            return DisplayUnit.Format(value, unit);
        }

        if (unit == Usd.Info && value is > 0 and < Cent && !limits.Any(limit => limit is >= 0 and < Cent))
        {
            return "< 0.01 USD";
        }

        double[] bounds = IsShare(unit) && !Axis.IsSame(value, 1) ? [.. limits, 1] : limits;
        var isRare = value < RareShare && limits.Any(limit => DisplayUnit.IsTinyShare(limit, unit));
        if (isRare && value is > 0 and < MinRareShare && limits.All(limit => limit >= MinRareShare))
        {
            return $"< {FormatExact(MinRareShare, unit)}";
        }

        return FormatUntil(value, unit, isRare, shown => bounds.All(
            limit => (Axis.IsSame(shown, limit) ? 0 : shown.CompareTo(limit)) == value.CompareTo(limit)));
    }

    /// <summary>Formats a limit with as many digits as it has.</summary>
    public static string FormatExact(double value, UnitInfo unit) => double.IsFinite(value)
        ? FormatUntil(value, unit, isRare: false, shown => Axis.IsSame(shown, value))
        : DisplayUnit.Format(value, unit);

    /// <summary>Formats the value of a parameter. A rate is given per day or per year, according to its size.</summary>
    /// <param name="parameter">The parameter.</param>
    /// <param name="value">The value in base units.</param>
    /// <param name="other">A value that is shown beside it, so that two rates have the same unit.</param>
    public static string FormatInput(ParameterInfo parameter, double value, double other = 0) => parameter switch
    {
        { Choices: { } choices } => choices[Math.Clamp((int)value, 0, choices.Count - 1)],
        { Unit: null } => value != 0 ? "on" : "off",
        { Display.Zero: { } text } when value == 0 => text,
        _ when value is Quantity.None => Quantity.NoneText,
        { Unit.Symbol: "USD/s" } => $"{FormatDollars(value * SecondsPerDay)}/d",
        _ when parameter.Unit == PerYear.Info && Math.Max(value, other) >= 2 * DaysPerYear =>
            $"{Format(value / DaysPerYear, Number.Info)} /d",
        _ when parameter.Unit == PerYear.Info && Math.Max(value, other) >= 2 => $"{Format(value, Number.Info)} /yr",
        _ when parameter.Unit.Symbol == "s" || IsShare(parameter.Unit) => Format(value, parameter.Unit),
        _ => DisplayUnit.Format(value, parameter.Unit),
    };

    /// <summary>Formats an amount of money.</summary>
    public static string FormatDollars(double value) => Format(value, Usd.Info);

    /// <summary>Formats a difference with its sign. That of two shares is in percentage points.</summary>
    public static string FormatChange(double difference, UnitInfo unit)
    {
        if (!double.IsFinite(difference))
        {
            return "";
        }

        var size = Math.Abs(difference);
        if (size == 0 || (unit == Usd.Info && size < Cent))
        {
            return "0";
        }

        if (DisplayUnit.IsTinyShare(size, unit))
        {
            return "under 0.001 points";
        }

        var points = FormatNumber(QuantityFormat.Rounded(100 * size, Digits));
        var pointsText = $"{points} point{(points == "1" ? "" : "s")}";
        return (difference < 0 ? "-" : "+") + (IsShare(unit) ? pointsText : Format(size, unit));
    }

    /// <summary>Formats the change between two values. That between two rare probabilities is a factor.</summary>
    public static string FormatChange(double from, double to, UnitInfo unit)
    {
        if (from == to || !DisplayUnit.IsTinyShare(from, unit) || !DisplayUnit.IsTinyShare(to, unit))
        {
            return FormatChange(to - from, unit);
        }

        var factor = Format(Math.Max(from, to) / Math.Min(from, to), Number.Info, 1);
        return $"{factor} times {(to < from ? "lower" : "higher")}";
    }

    /// <summary>Formats a confidence interval, which may be open on one or both sides.</summary>
    public static string FormatInterval(Estimate estimate, UnitInfo unit, double[] limits)
    {
        var low = Format(estimate.Low, unit, limits);
        var high = Format(estimate.High, unit, limits);
        return (estimate.Low, estimate.High) switch
        {
            _ when !estimate.HasData => "not observed",
            (double.NegativeInfinity or 0, double.PositiveInfinity) => "too few paths",
            (double.PositiveInfinity, _) => "unbounded",
            (double.NegativeInfinity, _) => $"at most {high}",
            (_, double.PositiveInfinity) => $"at least {low}",
            _ when estimate.Low == estimate.High => "no variation",
            _ => low == high ? $"about {low}" : Join(low, "to", high),
        };
    }

    /// <summary>Joins two figures, as in "55.2M → 12.9M USD". A unit that both share is written once.</summary>
    public static string Join(string first, string separator, string second)
    {
        var unitStart = first.LastIndexOf(' ');
        var isSameUnit = unitStart > 0 && !char.IsAsciiDigit(first[unitStart + 1]) && char.IsAsciiDigit(first[0])
            && second.EndsWith(first[unitStart..], StringComparison.Ordinal);
        return $"{(isSameUnit ? first[..unitStart] : first)} {separator} {second}";
    }

    private static bool IsShare(UnitInfo unit) => unit.IsCompatibleWith(Fraction.Info);

    private static string FormatUntil(double value, UnitInfo unit, bool isRare, Func<double, bool> isAccurate)
    {
        for (var digits = Digits; ; digits++)
        {
            var (text, shown) = Round(value, unit, digits, isRare);
            if (digits == MaxDigits || isAccurate(shown))
            {
                return text;
            }
        }
    }

    /// <summary>Returns the text of a rounded value and the value in base units that the text denotes.</summary>
    private static (string Text, double Shown) Round(double value, UnitInfo unit, int digits, bool isRare = false)
    {
        if ((isRare || DisplayUnit.IsTinyShare(value, unit)) && value >= MinRareShare)
        {
            var (text, shown) = Round(1 / value, Count.Info, digits);
            return ($"1 in {text}", 1 / shown);
        }

        var display = ChooseUnit(QuantityFormat.Rounded(value, digits), unit);
        var number = QuantityFormat.Rounded(value / display.Factor, digits);
        var hasMagnitude = display.Factor >= 1e3 && unit.Symbol != "s";
        return ($"{FormatNumber(number)}{(hasMagnitude ? "" : " ")}{display.Name}".TrimEnd(), number * display.Factor);
    }

    private static DisplayUnit ChooseUnit(double value, UnitInfo unit) => DisplayUnit.Choose(unit, [value]) switch
    {
        { Name: "bps" } => new DisplayUnit(0.01, "%"),
        { Name: "min" } when value == 3600 => new DisplayUnit(3600, "h"),
        { Name: "ms" } when Math.Abs(value) >= 0.1 => new DisplayUnit(1, "s"),
        var display => display,
    };

    private static string FormatNumber(double number) => Math.Abs(number) switch
    {
        0 => "0",
        >= 1e-4 and < 1e15 => number.ToString("R", CultureInfo.InvariantCulture),
        _ => number.ToString("0.################e0", CultureInfo.InvariantCulture),
    };
}
