using System.Globalization;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The states of a monitor over time, and the time axis that its charts share.</summary>
/// <remarks>Horizontal positions are percentages, so the charts fit any width without scaling their text.</remarks>
public sealed class StatusTimeline
{
    private const int MaxTicks = 5;
    private const int Hour = 3600;
    private const int Day = 24 * Hour;

    /// <summary>The width that one character of a label needs on a narrow screen, in percent.</summary>
    private const double CharacterWidth = 2.6;

    private static readonly int[] TickSeconds =
    [
        1, 5, 15, 30, 60, 120, 300, 600, 900, 1800, Hour, 2 * Hour, 3 * Hour, 6 * Hour, 12 * Hour,
        Day, 2 * Day, 4 * Day, 7 * Day, 14 * Day, 28 * Day, 56 * Day, 91 * Day, 182 * Day, 364 * Day,
    ];

    /// <summary>Creates the timeline of a page of the history.</summary>
    /// <param name="status">The current status.</param>
    /// <param name="entries">At least one entry, oldest first.</param>
    /// <param name="now">The current time, or null if the timeline ends with its last entry.</param>
    public StatusTimeline(MonitorStatus status, IReadOnlyList<MonitorEntry> entries, DateTimeOffset? now)
    {
        var periods = new List<StatusPeriod>();
        MonitorEntry? evaluation = null;
        foreach (var entry in entries)
        {
            evaluation = entry.Kind == MonitorEntryKind.Evaluation ? entry : evaluation;
            var dataTime = entry.Inputs.Where(input => !input.IsFixed).Min(input => (DateTimeOffset?)input.DataTime);
            Append(periods, new StatusPeriod(entry.State, entry.Time, evaluation), dataTime, status.MaxDataAge);
        }

        if (now is not null && status.State != periods[^1].State)
        {
            Append(periods, new StatusPeriod(status.State, status.Since, null), status.DataTime, status.MaxDataAge);
        }

        Start = periods[0].Start;
        End = new[] { now ?? entries[^1].Time, periods[^1].Start, Start.AddSeconds(1) }.Max();
        periods[^1] = periods[^1] with { End = End };
        Periods = periods;
    }

    public DateTimeOffset Start { get; }

    public DateTimeOffset End { get; }

    /// <summary>The periods between consecutive entries, oldest first.</summary>
    public IReadOnlyList<StatusPeriod> Periods { get; }

    /// <summary>The periods in which the state did not change, oldest first.</summary>
    public IReadOnlyList<StatusPeriod> States => field ??= MergePeriods();

    /// <summary>The periods without a valid result.</summary>
    public IEnumerable<StatusPeriod> Gaps => States.Where(period => !period.HasResult);

    public string Range => $"{MonitorText.FormatTime(Start)} to {MonitorText.FormatTime(End)}";

    public IEnumerable<(string X, string Label)> Ticks
    {
        get
        {
            var span = (End - Start).TotalSeconds;
            var step = TickSeconds.FirstOrDefault(seconds => span / seconds < MaxTicks, TickSeconds[^1]);
            var first = (Start.ToUnixTimeSeconds() / step + 1) * step;
            for (var seconds = first; seconds <= End.ToUnixTimeSeconds(); seconds += step)
            {
                var time = DateTimeOffset.FromUnixTimeSeconds(seconds);
                var timeFormat = step < 60 ? "HH:mm:ss" : "HH:mm";
                var format = seconds % Day == 0 ? "d MMM" : timeFormat;
                yield return (GetX(time), time.ToString(format, CultureInfo.InvariantCulture));
            }
        }
    }

    public string GetX(DateTimeOffset time) => FormatPercent(GetPercent(time - Start));

    public string GetWidth(StatusPeriod period) => FormatPercent(GetPercent(period.End - period.Start));

    /// <summary>Returns the name of the state or its abbreviation, or null if the period is too narrow.</summary>
    public string? GetLabel(StatusPeriod period)
    {
        string[] labels = period.State == MonitorState.Conditional ? [period.Badge.Text, "cond."] : [period.Badge.Text];
        return Array.Find(labels, label => GetPercent(period.End - period.Start) >= CharacterWidth * label.Length);
    }

    private static string FormatPercent(double percent) => FormattableString.Invariant($"{percent:0.###}%");

    /// <summary>Ends the last period and starts the next.</summary>
    /// <remarks>A stale period starts when the data expired, even if the monitor recorded that later.</remarks>
    private static void Append(
        List<StatusPeriod> periods, StatusPeriod next, DateTimeOffset? dataTime, TimeSpan maxDataAge)
    {
        if (periods.Count > 0)
        {
            var hasExpired = next.State == MonitorState.Stale && next.Start - dataTime > maxDataAge;
            var start = hasExpired && periods[^1].HasResult ? dataTime!.Value + maxDataAge : next.Start;
            next = next with { Start = start > periods[^1].Start ? start : periods[^1].Start };
            periods[^1] = periods[^1] with { End = next.Start };
        }

        periods.Add(next);
    }

    private double GetPercent(TimeSpan duration) => Math.Clamp(100 * (duration / (End - Start)), 0, 100);

    private List<StatusPeriod> MergePeriods()
    {
        var merged = new List<StatusPeriod>();
        foreach (var period in Periods)
        {
            if (merged.Count > 0 && merged[^1].State == period.State)
            {
                merged[^1] = merged[^1] with { End = period.End };
            }
            else
            {
                merged.Add(period);
            }
        }

        return merged;
    }
}
