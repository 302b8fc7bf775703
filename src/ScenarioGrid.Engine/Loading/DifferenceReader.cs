using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The reader of a positive difference between two quantities, such as "3 points" or "40k USD".</summary>
internal static class DifferenceReader
{
    private static readonly UnitInfo Points = new(
        "a difference in percentage points", "", "3 points",
        [new("point", 0.01), new("points", 0.01), new("bps", 0.0001)]);

    /// <summary>Returns the difference in base units, or null after reporting an error.</summary>
    /// <param name="values">The reader of quantities.</param>
    /// <param name="at">The location of the text.</param>
    /// <param name="text">The text of the difference.</param>
    /// <param name="key">The name of the difference in messages.</param>
    /// <param name="unit">The unit of the two quantities.</param>
    public static double? Read(ValueReader values, SpecScalar at, string text, string key, UnitInfo unit)
    {
        var node = new SpecScalar(null, "", at.File, at.Line, at.Column, text, isPlain: true, textColumn: 0);

        // "3 %" of a share could be absolute or relative, so a share changes by points.
        var expected = unit.IsCompatibleWith(Fraction.Info) ? Points : unit;
        var difference = values.ReadQuantity(node, key, expected, out _);
        if (difference <= 0)
        {
            values.Problems.Add(at, "RANGE", $"{key} is {Diagnostic.Quote(text)}; it must be greater than 0");
            return null;
        }

        return difference;
    }
}
