using System.Globalization;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The parser of amounts in options and cells.</summary>
public static class Amount
{
    /// <summary>Parses a number such as 2.5, 25e6 or 25M. Returns null for any other text.</summary>
    public static double? Parse(string text)
    {
        var digits = text switch
        {
            [.. var start, 'k'] => start + "e3",
            [.. var start, 'M'] => start + "e6",
            [.. var start, 'B'] => start + "e9",
            _ => text,
        };
        return double.TryParse(digits, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) ? value : null;
    }
}
