using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Settings and measures as rows show them.</summary>
public static class CellValues
{
    /// <summary>A limit that is not set.</summary>
    public static FormattedValue None { get; } = new(Kernel.Units.Quantity.NoneText, Kernel.Units.Quantity.NoneText);

    /// <summary>A setting: in base units for programs, as it was written for people; choices and switches by
    /// name.</summary>
    public static FormattedValue Setting(Axis axis, double value)
    {
        if (value is Kernel.Units.Quantity.None)
        {
            return None;
        }

        if (axis is not { Unit: null, Setting: { } parameter })
        {
            return new FormattedValue(value, axis.Label(value));
        }

        return parameter.Choices is { } choices
            ? new FormattedValue(choices[(int)value], choices[(int)value])
            : new FormattedValue(value != 0, value != 0 ? "true" : "false");
    }

    /// <summary>A quantity: in base units for programs, in the unit that suits it for people.</summary>
    public static FormattedValue Quantity(double value, UnitInfo unit) => new(value, DisplayUnit.Text(value, unit));
}
