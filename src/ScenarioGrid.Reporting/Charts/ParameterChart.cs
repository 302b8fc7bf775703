using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Overview;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The chart of the share of each limit, or else of one measure, against a parameter.</summary>
internal sealed class ParameterChart
{
    private const int MaxPoints = 5;
    private const int MaxLimits = 4;

    /// <summary>A larger share is drawn at this height with its value, so that the limit remains legible.</summary>
    private const double MaxShare = 4;

    /// <summary>The share of the axis that a label needs. Values that lie closer are spaced evenly instead.</summary>
    private const double MinGap = 0.18;

    private readonly PlottedSweep _sweep;
    private readonly int _axis;
    private readonly List<ConfigurationSummary> _line;
    private readonly double[] _values;
    private readonly double[] _positions;

    public ParameterChart(PlottedSweep sweep, int axis)
    {
        _sweep = sweep;
        _axis = axis;
        var compared = sweep.GetLine(sweep.Reported, axis).Intersect(sweep.Compared);
        _line = [.. sweep.GetNeighbours(axis, MaxPoints).Union(compared).OrderBy(c => c.Settings[axis])];

        // A second failure in a row adds nothing, and would stretch both axes.
        while (_line is [_, _, .., { Status: RunStatus.Fail }, { Status: RunStatus.Fail } last] && !compared.Contains(last))
        {
            _line.Remove(last);
        }

        _values = [.. _line.Select(configuration => configuration.Settings[axis])];
        double[] scaled = [.. _values.Select(value => (value - _values[0]) / (_values[^1] - _values[0]))];
        var isToScale = scaled.Zip(scaled.Skip(1), (left, right) => right - left).All(gap => gap >= MinGap);
        _positions = isToScale ? scaled : [.. _values.Select((_, index) => index / (_values.Length - 1.0))];
    }

    private VariedParameter Parameter => _sweep.Summary.Parameters[_axis];

    private SeriesStyle Style => Parameter.Unit is null ? SeriesStyle.Points : SeriesStyle.ConnectedPoints;

    public Chart Create()
    {
        var ticks = _line.Zip(_positions, (c, position) =>
            new AxisMark(position, $"{_sweep.FormatValue(c, _axis)}\n{_sweep.FindRole(c.Cell)}".TrimEnd()));
        var x = new ChartAxis(Parameter.Label) { Ticks = [.. ticks], Min = -0.08, Max = 1.04 };
        var legend = _line.Exists(c => c.Limits.Any(reading => reading.IsPartial)) ? " ○ Not all cases ran." : "";

        // Lower limits and limits of zero have no share. If one of them binds, it is drawn in its own unit.
        var ranked = _sweep.Metrics.OrderBy(m => !_line.Exists(c => m.Read(c).Mark == Verdict.Fail)).ToList();
        if (ranked[0].Read(_sweep.Reported).Share is null)
        {
            var own = new CartesianPlot(x, ranked[0].CreateAxis(_line), [CreateValues(ranked[0])]);
            var caption = own.Y.Limit is null ? "With 95% intervals." : "Green: within the limit.";
            return new Chart("response", "Effect of the parameter", caption + legend, [own]);
        }

        var limits = ranked.Where(limit => limit.Read(_sweep.Reported).Share is not null).Take(MaxLimits).ToList();
        var y = ChartAxis.Create("Share of limit", Fraction.Info, [1]) with { Limit = new AxisLimit(1, IsUpper: true) };
        var plot = new CartesianPlot(x, y, [.. limits.Select(CreateShares)]) { Marks = [.. MarkBoundaries().Take(1)] };
        var scope = limits.Count < _sweep.Limits.Count ? $" {limits.Count} of {_sweep.Limits.Count} shown." : "";
        return new Chart("limits", "Which limit binds first?", $"Green: within limits.{scope}{legend}", [plot]);
    }

    private ChartSeries CreateValues(PlottedMetric plotted)
    {
        var points = _line.Select((c, i) => CreatePoint(plotted, i, unit: 1) with { Colour = PlottedSweep.GetColour(c) });
        return new ChartSeries(plotted.Metric.Label, Style, ChartColour.Accent, [.. points]);
    }

    private ChartSeries CreateShares(PlottedMetric limit, int index)
    {
        var metric = limit.Metric;
        ChartPoint CreateShare(ConfigurationSummary configuration, int position)
        {
            var reading = limit.Read(configuration);
            var point = CreatePoint(limit, position, metric.Limit!.Value);
            var excess = reading.IsInfinite ? metric.Format(reading.Value) : ReadingText.FormatUse(metric, reading);
            return point.Y > MaxShare
                ? point with { Y = MaxShare, Low = null, High = null, Label = $"↑ {excess}" }
                : point with { High = point.High > MaxShare ? double.PositiveInfinity : point.High };
        }

        var name = Prose.Capitalise(_sweep.GetShortName(metric));
        return new(name, Style, ChartSeries.GetColour(index), [.. _line.Select(CreateShare)]) { IsLabelled = true };
    }

    private ChartPoint CreatePoint(PlottedMetric plotted, int index, double unit)
    {
        var reading = plotted.Read(_line[index]);
        var hasInterval = double.IsFinite(reading.High - reading.Low);
        return new ChartPoint(_positions[index], reading.Value / unit)
        {
            Low = hasInterval ? reading.Low / unit : null,
            High = hasInterval ? reading.High / unit : null,
            IsHollow = reading.IsPartial,
            Tooltip = _sweep.Describe(_line[index]),
        };
    }

    /// <summary>Marks the values at which exact limits are reached, nearest first.</summary>
    private IEnumerable<AxisMark> MarkBoundaries()
    {
        var boundaries = _sweep.Summary.Limits.Select(limit => limit.ReachedAt).OfType<LimitBoundary>();
        var values = boundaries.Where(boundary => boundary.Parameter == _axis).Select(boundary => boundary.Value);
        foreach (var value in values.OrderBy(value => Math.Abs(value - _sweep.Reported.Settings[_axis])))
        {
            if (Array.FindIndex(_values, tested => tested > value) is > 0 and var next)
            {
                var share = (value - _values[next - 1]) / (_values[next] - _values[next - 1]);
                var position = _positions[next - 1] + share * (_positions[next] - _positions[next - 1]);
                yield return new AxisMark(position, $"Limit reached at {Parameter.Format(value)}");
            }
        }
    }
}
