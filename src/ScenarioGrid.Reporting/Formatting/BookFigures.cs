using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The formatting of the terms and the exact figures of a book.</summary>
internal static class BookFigures
{
    /// <summary>The smallest multiple of another figure's magnitude that is written in it, as in 0.93M.</summary>
    private const double MinMultiple = 0.1;

    /// <summary>The text of a very small share. It is not a probability, so it is not written as "1 in N".</summary>
    private const string TinyShare = "< 0.001 %";

    /// <summary>Returns true for the unit of the tokens of one asset of a book.</summary>
    public static bool IsAssetUnit(UnitInfo unit) => unit != Token.Info && unit.IsCompatibleWith(Token.Info);

    /// <summary>Formats a term without rounding it. A switch has no unit.</summary>
    public static string FormatTerm(double value, UnitInfo? unit) => unit switch
    {
        _ when value is Quantity.None => Quantity.NoneText,
        null => value != 0 ? "yes" : "no",
        _ when IsAssetUnit(unit) => $"{value.ToString("#,0.####", CultureInfo.InvariantCulture)} {unit.Symbol}",
        _ => Figures.FormatExact(value, unit),
    };

    /// <summary>Formats a figure, which is null if it is unknown and infinite if nothing bounds it.</summary>
    public static string Format(double? figure, UnitInfo unit) => figure switch
    {
        null => "n/a",
        Quantity.None => "unlimited",
        { } value when IsAssetUnit(unit) =>
            FormatTerm(value >= 100 ? Math.Round(value) : QuantityFormat.Rounded(value, 3), unit),
        { } value when Figures.IsTinyShare(value, unit) => TinyShare,
        { } value => Figures.Format(value, unit),
    };

    /// <summary>Formats the two figures of a row, with the same magnitude where that is readable.</summary>
    public static (string Current, string Proposed) FormatPair(double? current, double? proposed, UnitInfo unit)
    {
        var display = DisplayUnit.Choose(unit, [current ?? 0, proposed ?? 0]);
        string FormatOne(double? value) =>
            unit == Usd.Info && display.Factor > 1 && value / display.Factor is >= MinMultiple and < 1 and var multiple
                ? Figures.WithDollarSign(QuantityFormat.Number(QuantityFormat.Rounded(multiple, 2)) + display.Name)
                : Format(value, unit);

        var looksEqual = FormatOne(current) == FormatOne(proposed) && !IsAssetUnit(unit);
        return looksEqual && current < Quantity.None && FormatOne(current) != TinyShare
            ? Figures.FormatPair(current.Value, proposed!.Value, unit)
            : (FormatOne(current), FormatOne(proposed));
    }

    /// <summary>Formats a figure once if it stays the same, and otherwise both values with an arrow.</summary>
    public static string FormatMove(double? current, double? proposed, UnitInfo unit)
    {
        var (before, after) = FormatPair(current, proposed, unit);
        return before == after ? before : Figures.Join(before, "\u2192", after);
    }

    /// <summary>Removes the symbol from an amount whose sentence already names the unit.</summary>
    public static string RemoveSymbol(string amount, UnitInfo unit) =>
        amount.EndsWith($" {unit.Symbol}", StringComparison.Ordinal) ? amount[..^(unit.Symbol.Length + 1)] : amount;
}
