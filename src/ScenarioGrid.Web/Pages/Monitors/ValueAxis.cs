using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The vertical axis of the chart of a limit. Positions are in pixels from the top.</summary>
public sealed class ValueAxis
{
    public const int Height = 160;

    private const int Intervals = 4;

    /// <summary>The ratio of the largest to the smallest value above which the axis is logarithmic.</summary>
    private const double MaxLinearRatio = 1000;

    /// <summary>The room above and below the values, as a share of their range.</summary>
    private const double Padding = 0.12;

    private static readonly double[] RoundSteps = [1, 2, 5, 10];

    private readonly UnitInfo _unit;
    private readonly double _min;
    private readonly double _max;

    /// <summary>Creates an axis that covers all values.</summary>
    /// <param name="values">The limit, the estimates and the bounds of their intervals, in base units.</param>
    /// <param name="unit">The unit of the values.</param>
    public ValueAxis(IReadOnlyList<double> values, UnitInfo unit)
    {
        _unit = unit;
        IsLogarithmic = values.Min() > 0 && values.Max() > MaxLinearRatio * values.Min();
        var min = Transform(values.Min());
        var max = Transform(values.Max());
        var size = max == 0 ? 1 : Math.Abs(max);
        var range = Math.Max(max - min, max > min ? 1e-6 * size : size);
        _min = min - Padding * range;
        _max = max + Padding * range;
        HasNegativeValues = values.Min() < 0;
    }

    public bool IsLogarithmic { get; }

    public IEnumerable<(double Y, string Label)> Ticks
    {
        get
        {
            var step = GetStep();
            var first = Math.Ceiling(_min / step);
            var ticks = Enumerable.Range(0, 2 * Intervals).Select(i => (first + i) * step).Where(tick => tick <= _max);
            return ticks.Select(tick => IsLogarithmic ? Math.Pow(10, tick) : tick)
                .Where(value => value >= 0 || HasNegativeValues)
                .Select(value => (GetY(value), Figures.FormatExact(value, _unit)));
        }
    }

    private bool HasNegativeValues { get; }

    public double GetY(double value) => Math.Round(Height * (_max - Transform(value)) / (_max - _min), 1);

    private double Transform(double value) => IsLogarithmic ? Math.Log10(value) : value;

    /// <summary>Returns a distance between ticks that is a round number in the displayed unit.</summary>
    private double GetStep()
    {
        var minStep = (_max - _min) / (Intervals + 1);
        if (IsLogarithmic)
        {
            return Math.Ceiling(minStep);
        }

        var factor = DisplayUnit.Choose(_unit, [_min, _max]).Factor;
        var magnitude = factor * Math.Pow(10, Math.Floor(Math.Log10(minStep / factor)));
        return magnitude * RoundSteps.FirstOrDefault(step => step * magnitude >= minStep, RoundSteps[^1]);
    }
}
