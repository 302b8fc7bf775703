using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The chart of one limit: its measure and confidence interval over time.</summary>
/// <remarks>An estimate is drawn until the next one, but never during a period without a valid result.</remarks>
/// <param name="limit">The latest result of the limit.</param>
/// <param name="timeline">The states of the monitor.</param>
public sealed class LimitChartView(LimitView limit, StatusTimeline timeline)
{
    /// <summary>The style of an estimate that was not valid when it was recorded.</summary>
    public const string InvalidStyle = "invalid";

    public LimitView Limit => limit;

    public StatusTimeline Timeline => timeline;

    public ValueAxis Axis => field ??= new ValueAxis([limit.Reading.Limit, .. ListValues()], limit.Unit);

    public double LimitY => Axis.GetY(limit.Reading.Limit);

    /// <summary>The top of the area in which the limit is violated.</summary>
    public double ViolationY => limit.IsUpperLimit ? 0 : LimitY;

    public double ViolationHeight => limit.IsUpperLimit ? LimitY : ValueAxis.Height - LimitY;

    /// <summary>The baseline of the limit's label, which lies in the area of violation.</summary>
    public double LabelY => limit.IsUpperLimit ? LimitY - 4 : LimitY + 13;

    public IEnumerable<Step> Steps
    {
        get
        {
            double? previousY = null;
            foreach (var period in timeline.Periods)
            {
                var reading = period.HasResult ? FindReading(period.Evaluation) : null;
                if (reading?.Value is not { } value)
                {
                    previousY = null;
                    continue;
                }

                var y = Axis.GetY(value);
                yield return new Step(period, y, previousY ?? y, GetInterval(reading));
                previousY = y;
            }
        }
    }

    public IEnumerable<Point> Points
    {
        get
        {
            foreach (var entry in Evaluations)
            {
                if (FindReading(entry) is { } reading)
                {
                    yield return CreatePoint(entry, reading);
                }
            }
        }
    }

    private IEnumerable<MonitorEntry> Evaluations =>
        timeline.Periods.Select(period => period.Evaluation).OfType<MonitorEntry>().DistinctBy(entry => entry.Number);

    private LimitReading? FindReading(MonitorEntry? entry) =>
        entry?.Limits.FirstOrDefault(reading => reading.Text == limit.Reading.Text);

    private IEnumerable<double> ListValues() => Evaluations.Select(FindReading).OfType<LimitReading>()
        .SelectMany(reading => new[] { reading.Value, reading.Low, reading.High }).OfType<double>();

    /// <summary>Returns the extent of a confidence interval. An open end reaches the edge of the chart.</summary>
    private Extent GetInterval(LimitReading reading)
    {
        var top = reading.High is { } high ? Axis.GetY(high) : 0;
        var bottom = reading.Low is { } low ? Axis.GetY(low) : ValueAxis.Height;
        return new Extent(top, Math.Round(Math.Max(0, bottom - top), 1));
    }

    private Point CreatePoint(MonitorEntry entry, LimitReading reading)
    {
        var view = new LimitView(reading, MonitorText.HasResult(entry.State));
        var verdict = view.IsCurrent ? view.Badge : MonitorText.CreateBadge(entry.State);
        var description = $"{MonitorText.FormatTime(entry.Time)}: {reading.ValueText} ({view.Interval}), "
            + $"{verdict.Text}, {reading.Case ?? "base case"}";

        // A result without a finite estimate is drawn at the edge on the side of violation.
        var edge = limit.IsUpperLimit ? 0 : ValueAxis.Height;
        var y = reading.Value is { } value ? Axis.GetY(value) : edge;
        return new Point(timeline.GetX(entry.Time), y, view.IsCurrent ? verdict.Style : InvalidStyle, description);
    }

    public sealed record Extent(double Top, double Height);

    public sealed record Step(StatusPeriod Period, double Y, double PreviousY, Extent Interval);

    public sealed record Point(string X, double Y, string Style, string Description);
}
