using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Formats settings and other inputs for table rows.</summary>
public static class CellValues
{
    /// <summary>The value of a cap or limit that is not set.</summary>
    public static FormattedValue None { get; } = new(Kernel.Units.Quantity.NoneText, Kernel.Units.Quantity.NoneText);

    /// <summary>Formats a value in the invariant culture. Numbers get the shortest text that round-trips.</summary>
    public static string FormatInvariant(object? value) => value switch
    {
        null => "",
        double number => double.IsFinite(number) ? number.ToString("R", CultureInfo.InvariantCulture) : "",
        bool flag => flag ? "true" : "false",
        IFormattable other => other.ToString(null, CultureInfo.InvariantCulture),
        _ => value.ToString() ?? "",
    };

    /// <summary>Formats a setting. The value is in base units and the text is as in a campaign file.</summary>
    public static FormattedValue Setting(Axis axis, double value)
    {
        if (value is Kernel.Units.Quantity.None)
        {
            return None;
        }

        if (axis is not { Unit: null, Setting: { } parameter })
        {
            return new FormattedValue(value, axis.FormatValue(value));
        }

        if (parameter.Choices is { } choices)
        {
            return new FormattedValue(choices[(int)value], choices[(int)value]);
        }

        return new FormattedValue(value != 0, value != 0 ? "true" : "false");
    }

    /// <summary>Formats an input. The value is in base units and the text uses a unit that suits its size.</summary>
    public static FormattedValue Quantity(double value, UnitInfo unit) => new(value, QuantityFormat.Input(value, unit));
}
