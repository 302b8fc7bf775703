using System.Globalization;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>Parsing of prices with either decimal mark and optional thousands separators.</summary>
internal static partial class PriceText
{
    private static readonly HashSet<string> MissingValues = new(
        ["", "-", "null", "nan", "na", "n/a", "#n/a", "none", "<nil>"], StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns whether a cell states that there is no value.</summary>
    public static bool IsMissing(string text) => text.Length <= 5 && MissingValues.Contains(text);

    /// <summary>Returns the number in a cell, or null. Thousands separators must separate groups of three digits.
    /// </summary>
    /// <param name="text">The cell, which may begin with a currency sign.</param>
    /// <param name="decimalMark">'.' or ','.</param>
    public static double? Parse(string text, char decimalMark)
    {
        var digits = text.TrimStart('$', '\u20ac', '\u00a3');
        if (decimalMark == ',')
        {
            digits = string.Concat(digits.Select(SwapMarks));
        }

        if (TryParse(digits, out var number))
        {
            return number;
        }

        return Grouped().IsMatch(digits) && TryParse(GroupSeparator().Replace(digits, ""), out number) ? number : null;
    }

    /// <summary>Returns whether the point in a number can also be a thousands separator, as in 60.000.</summary>
    public static bool IsAmbiguous(string text) => text is [.., '.', _, _, _] && OneGroup().IsMatch(text);

    /// <summary>Returns the only decimal mark with which a cell is a number, or null.</summary>
    public static char? FindDecimalMark(string text) => (Parse(text, '.'), Parse(text, ',')) switch
    {
        (not null, null) when !IsAmbiguous(text) => '.',
        (null, not null) => ',',
        _ => null,
    };

    private static char SwapMarks(char character) => character switch
    {
        ',' => '.',
        '.' => ',',
        _ => character,
    };

    private static bool TryParse(string text, out double number) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out number);

    [GeneratedRegex(@"^[-+]?[1-9]\d{0,2}\.\d{3}$")]
    private static partial Regex OneGroup();

    [GeneratedRegex(@"^[-+]?[1-9]\d{0,2}([,'\s]\d{3})+(\.\d+)?$")]
    private static partial Regex Grouped();

    [GeneratedRegex(@"[,'\s]")]
    private static partial Regex GroupSeparator();
}
