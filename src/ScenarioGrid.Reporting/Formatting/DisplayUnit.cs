using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The unit in which a chart or a column shows a quantity: base units / <see cref="Factor"/>.</summary>
/// <param name="Factor">Base units in one unit shown.</param>
/// <param name="Name">"h", "%", "M USD"; empty for pure numbers.</param>
public readonly record struct DisplayUnit(double Factor, string Name)
{
    private static readonly DisplayUnit[] Durations =
        [new(86_400, "d"), new(3600, "h"), new(60, "min"), new(1, "s"), new(1e-3, "ms")];

    /// <summary>The unit that gives the largest of the values one to three digits before the point.</summary>
    public static DisplayUnit Of(UnitInfo? unit, IEnumerable<double> values)
    {
        var largest = values.Where(double.IsFinite).Select(Math.Abs).DefaultIfEmpty(0).Max();
        if (unit is null || IsRate(unit))
        {
            return RateSuffix(unit, largest) is { Suffix: { } name } suffix
                ? new(suffix.Factor, name) : new(1, unit?.Symbol ?? "");
        }

        if (unit.Symbol == "s")
        {
            // 90 minutes stay minutes: a unit is taken when the largest value is at least two of it.
            return largest == 0 ? new(1, "s") : Durations.FirstOrDefault(d => largest >= 2 * d.Factor, Durations[^1]);
        }

        if (unit.IsCompatibleWith(Fraction.Info))
        {
            return largest is > 0 and < 0.001 ? new(1e-4, "bps") : new(0.01, "%");
        }

        var (factor, letter) = largest switch
        {
            >= 1e9 => (1e9, "B"),
            >= 1e6 => (1e6, "M"),
            >= 1e4 => (1e3, "k"),
            _ => (1.0, ""),
        };
        return new DisplayUnit(factor, (letter + " " + unit.Symbol).Trim());
    }

    /// <summary>A value in this unit with six significant digits, null where it is not finite.</summary>
    public double? Show(double value) => double.IsFinite(value) ? Round(QuantityFormat.Divide(value, Factor)) : null;

    /// <summary>"vaults.badDebt.es99 (M USD)".</summary>
    public string Label(string name) => Name.Length == 0 ? name : $"{name} ({Name})";

    /// <summary>A value in base units as people read it, with its unit.</summary>
    public static string Text(double value, UnitInfo? unit)
    {
        if (!double.IsFinite(value))
        {
            return double.IsNaN(value) ? QuantityFormat.NoData : value > 0 ? "\u221e" : "\u2212\u221e";
        }

        return unit is not null && IsOdds(value, unit) ? OneIn(value)
            : unit is not null && IsRate(unit) && RateSuffix(unit, Math.Abs(value)) is { Suffix: not null } suffix
            ? QuantityFormat.Text(value, unit, suffix) : QuantityFormat.Text(value, unit);
    }

    /// <summary>True for a share so small that nobody reads it as a percentage.</summary>
    internal static bool IsOdds(double value, UnitInfo unit) =>
        unit.IsCompatibleWith(Fraction.Info) && value is > 0 and < 1e-5;

    /// <summary>"1 in 2.7M".</summary>
    internal static string OneIn(double odds) =>
        $"1 in {QuantityFormat.Text(QuantityFormat.Rounded(1 / odds, 2), Count.Info)}";

    /// <summary>A difference of two values: percentages are apart by points.</summary>
    public static string Difference(double value, UnitInfo unit)
    {
        var text = Text(value, unit);
        return unit.IsCompatibleWith(Fraction.Info) && text.EndsWith(" %", StringComparison.Ordinal)
            ? $"{text[..^2]} points" : text;
    }

    private static bool IsRate(UnitInfo unit) => unit.Symbol.StartsWith("1/", StringComparison.Ordinal);

    /// <summary>Percent for what grows or varies, times for what turns over: nobody says 78,000 % a year.</summary>
    private static UnitSuffix RateSuffix(UnitInfo? unit, double largest) => unit is null ? default
        : unit.Suffixes.FirstOrDefault(
            a => largest >= 10 && a.Suffix == "/yr", unit.Suffixes.FirstOrDefault(a => a.Suffix.StartsWith('%')));

    private static double Round(double value) =>
        double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
