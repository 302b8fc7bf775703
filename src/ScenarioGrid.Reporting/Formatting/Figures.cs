using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The formatting of results, with three significant digits unless a limit requires more.</summary>
public static partial class Figures
{
    /// <summary>The size from which a stored exact figure stands for one that nothing bounds.</summary>
    internal const double MinUnlimited = 1e29;

    private const int Digits = 3;
    private const int SampledDigits = 2;
    private const int PreciseDigits = 4;
    private const int MaxDigits = 17;
    private const double Cent = 0.01;
    private const double SecondsPerDay = 86_400;
    private const double DaysPerYear = 365;

    /// <summary>The smallest probability that is written as "1 in N".</summary>
    private const double MinRareShare = 1e-11;

    /// <summary>The probability below which a value is written as "1 in N" if its limit is.</summary>
    private const double RareShare = 0.01;

    /// <summary>Formats a value so that it is never rounded across or onto one of the limits.</summary>
    /// <remarks>A share, price or ratio close to 1, such as a peg or a health factor, has four digits. It is also
    /// never rounded onto 1.</remarks>
    public static string Format(double value, UnitInfo unit, params double[] limits) =>
        FormatBesideLimits(value, unit, IsNearPar(value, unit) ? PreciseDigits : Digits, limits);

    /// <summary>Formats a value with at least four digits, for tables in which close values are compared.</summary>
    public static string FormatPrecise(double value, UnitInfo unit, params double[] limits) =>
        FormatBesideLimits(value, unit, PreciseDigits, limits);

    /// <summary>Formats a simulated value with two digits, or more if that would round it across a limit.</summary>
    public static string FormatSampled(double value, UnitInfo unit, params double[] limits) =>
        FormatBesideLimits(value, unit, SampledDigits, limits);

    /// <summary>Formats a confidence bound like <see cref="FormatSampled"/>, but rounds it outwards.</summary>
    public static string FormatBound(double value, UnitInfo unit, bool isUpper, params double[] limits) =>
        FormatBesideLimits(value, unit, SampledDigits, limits, isUpper ? Rounding.Up : Rounding.Down);

    /// <summary>Formats two values, with more digits if they would otherwise look equal.</summary>
    public static (string From, string To) FormatPair(double from, double to, UnitInfo unit)
    {
        double[] midpoint = Axis.IsSame(from, to) ? [] : [(from + to) / 2];
        return (Format(from, unit, midpoint), Format(to, unit, midpoint));
    }

    /// <summary>Returns the limits on a statistic of a measure, across which its values must not be rounded.</summary>
    public static double[] GetLimits(Campaign campaign, int measure, string statistic) =>
        [.. campaign.Limits.Where(l => l.Measure == measure && l.Statistic == statistic).Select(l => l.Limit)];

    /// <summary>Formats a limit with as many digits as it has.</summary>
    /// <remarks>A duration takes a smaller unit if that is shorter, so 50 hours are not 2.083333333 days.</remarks>
    public static string FormatExact(double value, UnitInfo unit) => value switch
    {
        _ when !double.IsFinite(value) => QuantityFormat.Input(value, unit),
        > 3600 when unit == Second.Info && DisplayUnit.ChooseExact(value) is { } time =>
            $"{QuantityFormat.Number(value / time.Factor)} {time.Name}",
        _ => FormatUntil(Digits, digits => Round(value, unit, digits), shown => Axis.IsSame(shown, value)),
    };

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
        _ => WithDollarSign(QuantityFormat.Input(value, parameter.Unit)),
    };

    /// <summary>Formats a value that is null if it is unknown, and infinite if nothing bounds it.</summary>
    public static string FormatIfKnown(double? value, UnitInfo unit) => value switch
    {
        null or double.NaN => "unknown",
        double.PositiveInfinity => "unbounded",
        _ => Format(value.Value, unit),
    };

    /// <summary>Shortens formatted figures for the first screen, as in "$12M" and "5%".</summary>
    public static string Compact(string text) => WithDollarSign(text).Replace(" %", "%", StringComparison.Ordinal);

    /// <summary>Converts amounts from the notation of campaign files, "12M USD", to that of reports, "$12M".</summary>
    public static string WithDollarSign(string text) => DollarAmount().Replace(text, "$$$1");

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

        if (IsTinyShare(size, unit))
        {
            return "under 0.001 points";
        }

        return (difference < 0 ? "-" : "+") + FormatDistance(size, unit);
    }

    /// <summary>Formats the size of a difference, however small. That of two shares is in percentage points.</summary>
    public static string FormatDistance(double difference, UnitInfo unit)
    {
        var size = Math.Abs(difference);
        return ToPoints(double.IsFinite(size) ? Round(size, unit, Digits).Text : Format(size, unit));
    }

    /// <summary>Rewrites a formatted percentage as percentage points, and leaves other figures unchanged.</summary>
    internal static string ToPoints(string figure) => figure switch
    {
        "1 %" => "1 point",
        [.. var number, ' ', '%'] => $"{number} points",
        _ => figure,
    };

    /// <summary>Formats the change between two values. That between two rare probabilities is a factor.</summary>
    public static string FormatChange(double from, double to, UnitInfo unit)
    {
        if (from == to || !IsTinyShare(from, unit) || !IsTinyShare(to, unit))
        {
            return FormatChange(to - from, unit);
        }

        var factor = Format(Math.Max(from, to) / Math.Min(from, to), Number.Info, 1);
        return $"{factor} times {(to < from ? "lower" : "higher")}";
    }

    /// <summary>Formats a confidence interval, which may be open on one or both sides.</summary>
    /// <remarks>Its ends are rounded outwards, so it contains the estimate even if that has more digits.</remarks>
    public static string FormatInterval(Estimate estimate, UnitInfo unit, double[] limits)
    {
        string FormatEnd(double end, Rounding rounding) =>
            FormatBesideLimits(end, unit, IsNearPar(end, unit) ? PreciseDigits : Digits, limits, rounding);

        var low = FormatEnd(estimate.Low, Rounding.Down);
        var high = FormatEnd(estimate.High, Rounding.Up);
        return (estimate.Low, estimate.High) switch
        {
            _ when !estimate.HasData => "not observed",
            _ when estimate is { HasInterval: false, Value: 0, StandardError: 0 } => "no loss observed",
            (double.NegativeInfinity or 0, double.PositiveInfinity) => "too few paths",
            (double.PositiveInfinity, _) => "unbounded",
            (double.NegativeInfinity, _) => $"at most {high}",
            (_, double.PositiveInfinity) => $"at least {low}",
            _ when estimate.Low == estimate.High => "no variation",
            _ => low == high ? $"about {low}" : Join(low, "to", high),
        };
    }

    /// <summary>Joins two figures, as in "55.2 → 12.9 %". A unit that both share is written once.</summary>
    public static string Join(string first, string separator, string second)
    {
        var unitStart = first.LastIndexOf(' ');
        var isSameUnit = unitStart > 0 && !char.IsAsciiDigit(first[unitStart + 1]) && char.IsAsciiDigit(first[0])
            && second.EndsWith(first[unitStart..], StringComparison.Ordinal);
        return $"{(isSameUnit ? first[..unitStart] : first)} {separator} {second}";
    }

    /// <summary>Returns true if a share is too small to be readable as a percentage.</summary>
    internal static bool IsTinyShare(double value, UnitInfo unit) => IsShare(unit) && value is > 0 and < 1e-5;

    private static bool IsShare(UnitInfo unit) => unit.IsCompatibleWith(Fraction.Info);

    private static bool IsNearPar(double value, UnitInfo unit) =>
        value is > 0.99 and < 1.1 && (IsShare(unit) || unit == UsdPerToken.Info || unit == Number.Info);

    private static string FormatBesideLimits(
        double value, UnitInfo unit, int minDigits, double[] limits, Rounding rounding = Rounding.Nearest)
    {
        if (!double.IsFinite(value))
        {
            return QuantityFormat.Input(value, unit);
        }

        if (unit == Usd.Info && value is > 0 and < Cent && !limits.Any(limit => limit is >= 0 and < Cent))
        {
            return "< $0.01";
        }

        double[] bounds = IsNearPar(value, unit) && !Axis.IsSame(value, 1) ? [.. limits, 1] : limits;
        var isRare = value < RareShare && limits.Any(limit => IsTinyShare(limit, unit));
        if (isRare && value is > 0 and < MinRareShare && limits.All(limit => limit >= MinRareShare))
        {
            return $"< {FormatExact(MinRareShare, unit)}";
        }

        return FormatUntil(minDigits, digits => Round(value, unit, digits, isRare, rounding), shown => bounds.All(
            limit => (Axis.IsSame(shown, limit) ? 0 : shown.CompareTo(limit)) == value.CompareTo(limit)));
    }

    private static string FormatUntil(
        int minDigits, Func<int, (string Text, double Shown)> round, Func<double, bool> isAccurate)
    {
        for (var digits = minDigits; ; digits++)
        {
            var (text, shown) = round(digits);
            if (digits == MaxDigits || isAccurate(shown))
            {
                return text;
            }
        }
    }

    /// <summary>Returns the text of a rounded value and the value in base units that the text denotes.</summary>
    private static (string Text, double Shown) Round(
        double value, UnitInfo unit, int digits, bool isRare = false, Rounding rounding = Rounding.Nearest)
    {
        if ((isRare || IsTinyShare(value, unit)) && value >= MinRareShare)
        {
            var (text, shown) = Round(1 / value, Count.Info, digits, isRare: false, (Rounding)(-(int)rounding));
            return ($"1 in {text}", 1 / shown);
        }

        if (unit == UsdPerSecond.Info)
        {
            var (text, shown) = Round(value * SecondsPerDay, Usd.Info, digits, isRare: false, rounding);
            return ($"{text}/d", shown / SecondsPerDay);
        }

        var display = ChooseUnit(RoundNumber(value, digits, rounding), unit);
        var number = RoundNumber(value / display.Factor, digits, rounding);
        var hasMagnitude = display.Factor >= 1e3 && unit.Symbol != "s";
        var figure = $"{FormatNumber(number)}{(hasMagnitude ? "" : " ")}{display.Name}".TrimEnd();
        return (WithDollarSign(figure), number * display.Factor);
    }

    internal static double RoundNumber(double value, int digits, Rounding rounding)
    {
        var nearest = QuantityFormat.Rounded(value, digits);
        if (Axis.IsSame(nearest, value) || (int)rounding * (nearest - value) >= 0)
        {
            return nearest;
        }

        var exponent = value.ToString("E16", CultureInfo.InvariantCulture).Split('E')[1];
        var lastDigit = int.Parse(exponent, CultureInfo.InvariantCulture) - digits + 1;
        var step = double.Parse(FormattableString.Invariant($"1e{lastDigit}"), CultureInfo.InvariantCulture);
        return QuantityFormat.Rounded(nearest + (int)rounding * step, digits);
    }

    private static DisplayUnit ChooseUnit(double value, UnitInfo unit) => DisplayUnit.Choose(unit, [value]) switch
    {
        { Name: "bps" } => new DisplayUnit(0.01, "%"),
        { Name: "min" } when value == 3600 => new DisplayUnit(3600, "h"),
        { Name: "ms" } when Math.Abs(value) >= 0.1 => new DisplayUnit(1, "s"),
        { Factor: 1 } when unit == Usd.Info && Math.Abs(value) >= 1e3 => new DisplayUnit(1e3, "k USD"),
        var display => display,
    };

    private static string FormatNumber(double number) => Math.Abs(number) switch
    {
        0 => "0",
        >= 1e-4 and < 1e15 => number.ToString("R", CultureInfo.InvariantCulture),
        _ => number.ToString("0.################e0", CultureInfo.InvariantCulture),
    };

    [GeneratedRegex(@"(?<![\w.,])(\d[\d.,]*(?:e-?\d+)?[kMBT]?) USD\b")]
    private static partial Regex DollarAmount();

    internal enum Rounding
    {
        Down = -1,
        Nearest = 0,
        Up = 1,
    }
}
