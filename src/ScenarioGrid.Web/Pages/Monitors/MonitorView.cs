using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>View model of the page of one monitor.</summary>
/// <param name="status">The current status.</param>
/// <param name="history">A page of the history.</param>
/// <param name="isNewestPage">Whether the page contains the newest entry.</param>
/// <param name="runIds">The ids of the runs that the user can open.</param>
/// <param name="now">The current time.</param>
public sealed class MonitorView(
    MonitorStatus status, MonitorHistoryPage history, bool isNewestPage, IReadOnlySet<string> runIds,
    DateTimeOffset now) : IPageView
{
    public const int MaxCharts = 32;

    public PageFrame Frame =>
        MonitorText.CreateFrame(status.Name) with { Scripts = ["echarts.js", "report.js", "page.js"] };

    public MonitorStatus Status => status;

    public BadgeView State => MonitorText.CreateBadge(status.State);

    public string Reason => status.Reason;

    /// <summary>The new warnings that precede the reason, because nothing else explains a withheld pass.</summary>
    public IEnumerable<string> LeadingWarnings =>
        status is { State: MonitorState.Open, LastEvaluation: { Headlines: [], RunStatus: RunStatus.Pass } entry }
            ? entry.NewWarnings
            : [];

    public IEnumerable<string> OtherWarnings => status.LastEvaluation is { } entry
        ? entry.NewWarnings.Concat(entry.KnownWarnings).Except(LeadingWarnings)
        : [];

    public string Schedule => status.Interval is { } interval
        ? $"Evaluated after each new snapshot, and at intervals of {MonitorText.FormatInterval(interval)}."
        : "Evaluated after each new snapshot.";

    public IReadOnlyList<LimitView> Limits => field ??= [.. LimitView.ListTightestFirst(status)];

    /// <summary>The entries of the page, newest first.</summary>
    public IReadOnlyList<MonitorEntry> Entries => history.Entries;

    /// <summary>The states over time, or null if the page has no entries.</summary>
    public StatusTimeline? Timeline => field ??= Entries.Count == 0
        ? null
        : new StatusTimeline(status, [.. Entries.Reverse()], TimelineEnd);

    public IEnumerable<AlertRow> Alerts =>
        Entries.SelectMany(entry => entry.Alerts.Select(alert => new AlertRow(entry, alert)));

    /// <summary>Whether an instance has a snapshot that the latest sweep did not use.</summary>
    public bool IsSweepOutdated => status.LastSweep is { } sweep && sweep.Inputs.Any(used => status.Inputs.Any(
        input => input.Instance == used.Instance && !input.IsFixed && !used.IsFixed && input.Version > used.Version));

    public string AlertsUrl => PageUrls.ForMonitor(status.Name) + "#alerts";

    /// <summary>Links to the other pages of the history.</summary>
    public IEnumerable<LinkView> Pages
    {
        get
        {
            var url = PageUrls.ForMonitor(status.Name);
            if (history.Next is { } before)
            {
                yield return new LinkView("Older entries", $"{url}?before={before}#charts");
            }

            if (!isNewestPage)
            {
                yield return new LinkView("Newest entries", url);
            }
        }
    }

    private DateTimeOffset? TimelineEnd => isNewestPage ? now : null;

    public string FormatAge(DateTimeOffset time) => MonitorText.FormatAge(time, now);

    public bool IsStale(MonitorInput input) => !input.IsFixed && now - input.DataTime > status.MaxDataAge;

    /// <summary>Returns the URL of a run, or null if the user cannot open it.</summary>
    public string? FindRunUrl(string? run)
    {
        // An operator sees a run as id@owner if another owner used the id first.
        var idWithOwner = $"{run}@{status.Owner}";
        var id = runIds.Contains(idWithOwner) ? idWithOwner : run;
        return id is not null && runIds.Contains(id) ? PageUrls.ForRun(id) : null;
    }

    public string GetInstanceUrl(MonitorInput input) => PageUrls.ForInstance(status.Owner, input.Instance);

    /// <summary>Returns links to the differences between the inputs of an evaluation and the one before it.</summary>
    public IEnumerable<LinkView> ListDifferences(MonitorEntry entry)
    {
        var previous = Entries.FirstOrDefault(
            other => other.Number < entry.Number && other.Kind == MonitorEntryKind.Evaluation);
        if (entry.Kind != MonitorEntryKind.Evaluation || previous is null)
        {
            yield break;
        }

        foreach (var input in entry.Inputs.Where(input => !input.IsFixed))
        {
            var old = previous.Inputs.FirstOrDefault(other => other.Instance == input.Instance && !other.IsFixed);
            if (old is not null && old.Version != input.Version)
            {
                yield return new LinkView(
                    $"Compare versions {old.Version} and {input.Version} of {input.Instance}",
                    $"{GetInstanceUrl(input)}?from={old.Version}&to={input.Version}#differences");
            }
        }
    }

    public sealed record AlertRow(MonitorEntry Entry, AlertDelivery Delivery)
    {
        public string Subject => Entry switch
        {
            { Kind: MonitorEntryKind.Sweep } => "full sweep ended",
            _ when Entry.State == Entry.PreviousState => $"still {MonitorText.CreateBadge(Entry.State).Text}",
            _ => $"{MonitorText.CreateBadge(Entry.PreviousState).Text} to {MonitorText.CreateBadge(Entry.State).Text}",
        };

        public BadgeView Badge => Delivery switch
        {
            { State: AlertDeliveryState.Delivered } => new("delivered"),
            { State: AlertDeliveryState.Superseded } => new("superseded", "undecided"),
            { Error: null } => new("waiting", "undecided"),
            _ => new("not delivered", "fail"),
        };

        public string Details => Delivery switch
        {
            { DeliveredAt: { } time } => MonitorText.FormatTime(time),
            { State: AlertDeliveryState.Superseded } => "The webhook did not accept it. A later alert replaces it.",
            { Error: { } error } => $"Delivery will be attempted again. Latest error: {error}",
            _ => "",
        };
    }
}
