using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the event timeline and time series of one path.</summary>
public sealed class PathView(PathSelection selection, PathSeries series)
{
    public IEnumerable<(string Time, string Text)> Events =>
        series.Timeline.Where(line => line.Seconds is not null).Select(line => (line.Time, line.Text));

    /// <summary>The error that ended the path early, or null.</summary>
    public string? Error => series.Fault;

    /// <summary>
    /// Remarks on the timeline. They are the entries without a time that precede the one labelled "end".
    /// </summary>
    public IReadOnlyList<string> Remarks => field ??=
    [
        .. series.Timeline.Where(line => line.Seconds is null).TakeWhile(line => line.Time.Length == 0)
            .Select(line => line.Text),
    ];

    /// <summary>The final results of the path. They are the entries without a time that follow the remarks.</summary>
    public IReadOnlyList<string> Outcomes => field ??=
        [.. series.Timeline.Where(line => line.Seconds is null).Skip(Remarks.Count).Select(line => line.Text)];

    public IEnumerable<Chart> Charts => PathChart.Create(series);

    /// <summary>The command that replays the path.</summary>
    public string TraceCommand => selection.FormatCommand($"{series.Choice.Path}");
}
