using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the list of runs.</summary>
/// <param name="runs">All runs that the user may see.</param>
/// <param name="text">Text that the name of a run or its campaign must contain.</param>
/// <param name="state">The state to filter by, or an empty string.</param>
/// <param name="revision">A counter that increases whenever the list of runs changes.</param>
/// <param name="nowUtc">The current time.</param>
public sealed class RunListView(
    IReadOnlyList<RunListItem> runs, string text, string state, long revision, DateTime nowUtc) : IPageView
{
    /// <summary>
    /// The states of a run. A killed run is recorded as running, but no process holds its lock. The folder of a broken
    /// run cannot be read.
    /// </summary>
    public static IReadOnlyList<string> States { get; } =
        ["running", "completed", "interrupted", "cancelled", "killed", "broken"];

    public PageFrame Frame => new("Campaigns", PageUrls.Home) { Revision = revision };

    /// <summary>The command that starts a run where these runs are.</summary>
    public string StartCommand { get; init; } = "run";

    public string TextFilter => text;

    public string StateFilter => state;

    public int TotalCount => runs.Count;

    public bool HasOwners => runs.Any(run => run.Owner.Length > 0);

    public bool CanCompare => Matches.Count(run => run.HasReport) > 1;

    /// <summary>The runs that match the filters, newest first.</summary>
    public IReadOnlyList<RunStatusView> Matches => field ??=
    [
        .. runs.Where(IsMatch).OrderByDescending(run => run.StartedUtc, StringComparer.Ordinal)
            .ThenBy(run => run.Id, StringComparer.Ordinal).Select(run => new RunStatusView(run, nowUtc)),
    ];

    private bool IsMatch(RunListItem run) =>
        $"{run.Id} {run.Campaign}".Contains(text, StringComparison.OrdinalIgnoreCase)
        && (state.Length == 0 || run.State == state);
}
