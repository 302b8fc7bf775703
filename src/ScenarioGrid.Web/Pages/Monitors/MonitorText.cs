using System.Globalization;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The labels and formats that the pages of monitors and instances share.</summary>
internal static class MonitorText
{
    private const int PollSeconds = 10;

    private static readonly MonitorState[] WorstFirst =
    [
        MonitorState.Fail, MonitorState.Error, MonitorState.Stale, MonitorState.Open, MonitorState.Pending,
        MonitorState.Paused, MonitorState.Pass,
    ];

    /// <summary>Returns the layout settings of a page that polls the server while it is visible.</summary>
    public static PageFrame CreateFrame(string title) =>
        new(title, PageUrls.Monitors, "monitors") { Scripts = ["page.js"], PollSeconds = PollSeconds };

    /// <summary>Returns the position of a state in a list that starts with the worst.</summary>
    public static int GetRank(MonitorState state) => Array.IndexOf(WorstFirst, state);

    /// <summary>Returns true if a state is the verdict of a run on current data.</summary>
    public static bool HasResult(MonitorState state) =>
        state is MonitorState.Pass or MonitorState.Fail or MonitorState.Open;

    public static BadgeView CreateBadge(MonitorState state) => state switch
    {
        MonitorState.Pass => new("pass", "pass"),
        MonitorState.Open => new("open", "undecided"),
        MonitorState.Pending => new("pending"),
        MonitorState.Paused => new("paused"),
        _ => new(state.ToString().ToLowerInvariant(), "fail"),
    };

    /// <summary>Returns the outcome of the latest refresh, or null if the instance has no schedule.</summary>
    public static BadgeView? CreateBadge(RefreshStatus? refresh) => refresh switch
    {
        null => null,
        { Error: not null } => new("failed", "fail"),
        { IsPending: true } or { LastSuccess: null } => new("in progress"),
        _ => new("succeeded"),
    };

    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    public static string FormatAge(DateTimeOffset time, DateTimeOffset now) =>
        RunStatusView.FormatDuration(Math.Max(0, (now - time).TotalSeconds));

    public static string FormatInterval(TimeSpan interval) => Prose.Duration(interval.TotalSeconds);

    public static string FormatCount(long? number) => FormattableString.Invariant($"{number:N0}");
}
