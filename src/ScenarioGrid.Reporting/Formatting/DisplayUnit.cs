using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The unit in which a chart or a column shows a quantity.</summary>
/// <param name="Factor">The number of base units in one display unit.</param>
/// <param name="Name">The symbol, such as "h", "%" or "M USD". It is empty for pure numbers.</param>
public readonly record struct DisplayUnit(double Factor, string Name)
{
    private static readonly DisplayUnit[] Durations =
        [new(86_400, "d"), new(3600, "h"), new(60, "min"), new(1, "s"), new(1e-3, "ms")];

    /// <summary>Chooses a unit in which the largest value has only a few digits before the decimal point.</summary>
    public static DisplayUnit Choose(UnitInfo? unit, IEnumerable<double> values)
    {
        var largest = values.Where(double.IsFinite).Select(Math.Abs).DefaultIfEmpty(0).Max();
        if (unit is null || QuantityFormat.IsRate(unit))
        {
            return QuantityFormat.ChooseRateSuffix(unit, largest) is { Suffix: { } name } suffix
                ? new(suffix.Factor, name) : new(1, unit?.Symbol ?? "");
        }

        if (unit.Symbol == "s")
        {
            // A unit is used only if the largest value is at least two of it, so 90 minutes stay minutes.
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

    /// <summary>Chooses the largest unit in which a duration has at most four digits, or null if none does.</summary>
    internal static DisplayUnit? ChooseExact(double seconds)
    {
        static bool IsShort(double count) => Axis.IsSame(QuantityFormat.Rounded(count, 4), count);
        return Array.FindAll(Durations, d => seconds >= 2 * d.Factor && IsShort(seconds / d.Factor)) is [var unit, ..]
            ? unit
            : null;
    }

    /// <summary>Converts a value to this unit, with six significant digits. Returns null if it is not finite.</summary>
    public double? Convert(double value) => double.IsFinite(value) ? Round(QuantityFormat.Divide(value, Factor)) : null;

    /// <summary>Appends the unit to a name, as in "vaults.badDebt.es99 (M USD)".</summary>
    public string Label(string name) => Name.Length == 0 ? name : $"{name} ({Name})";

    private static double Round(double value) =>
        double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
