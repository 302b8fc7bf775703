using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>An axis of a chart.</summary>
public sealed record ChartAxis(string Name)
{
    /// <summary>The unit of the labels. The script abbreviates thousands and millions.</summary>
    public DisplayUnit Unit { get; init; } = new(1, "");

    public ChartScale Scale { get; init; }

    /// <summary>The labels of the positions 0, 1, 2 and so on, or null for an axis of numbers.</summary>
    public IReadOnlyList<string>? Categories { get; init; }

    /// <summary>The labelled values, or null for round numbers.</summary>
    public IReadOnlyList<AxisMark>? Ticks { get; init; }

    /// <summary>The limit, whose permitted side is shaded.</summary>
    public AxisLimit? Limit { get; init; }

    public double? Min { get; init; }

    /// <summary>The end of the axis. Without a <see cref="Min"/>, it is rounded up.</summary>
    public double? Max { get; init; }

    /// <summary>Creates an axis with a unit that suits the values.</summary>
    public static ChartAxis Create(string name, UnitInfo? unit, IEnumerable<double> values)
    {
        if (unit == UsdPerSecond.Info)
        {
            return new(name) { Unit = new DisplayUnit(1.0 / 86_400, "USD/d") };
        }

        var isAmount = unit == Usd.Info || unit == UsdPerToken.Info || unit == Number.Info || unit == Count.Info;
        return new(name) { Unit = isAmount ? new DisplayUnit(1, unit!.Symbol) : DisplayUnit.Choose(unit, values) };
    }

    /// <summary>Creates the axis of the time since the start of a scenario.</summary>
    internal static ChartAxis FromHorizon(double seconds) =>
        Create("Time", Second.Info, [seconds]) with { Min = 0, Max = seconds };
}

public enum ChartScale
{
    /// <summary>A linear scale that includes zero.</summary>
    FromZero,

    /// <summary>A linear scale that covers only the values.</summary>
    Fitted,
    Logarithmic,

    /// <summary>Milliseconds since 1970, shown in UTC.</summary>
    Date,
}

public sealed record AxisLimit(double Value, bool IsUpper);

public sealed record AxisMark(double Value, string Label, bool IsAlert = false);

public sealed record AxisRange(double From, double To, string Label);
