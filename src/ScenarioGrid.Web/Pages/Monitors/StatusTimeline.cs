using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The states of a monitor over time.</summary>
public sealed class StatusTimeline
{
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
