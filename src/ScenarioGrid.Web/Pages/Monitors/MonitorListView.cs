using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>View model of the list of monitors and registered instances.</summary>
/// <param name="monitors">The monitors that the user may see.</param>
/// <param name="instances">The instances that the user may see.</param>
/// <param name="now">The current time.</param>
public sealed class MonitorListView(
    IReadOnlyList<MonitorStatus> monitors, IReadOnlyList<InstanceStatus> instances, DateTimeOffset now) : IPageView
{
    public PageFrame Frame => MonitorText.CreateFrame("Monitors");

    /// <summary>The monitors, worst state first.</summary>
    public IReadOnlyList<MonitorStatus> Monitors => field ??=
    [
        .. monitors.OrderBy(monitor => MonitorText.GetRank(monitor.State))
            .ThenBy(monitor => monitor.Name, StringComparer.Ordinal),
    ];

    /// <summary>The instances, starting with those whose latest refresh has failed.</summary>
    public IReadOnlyList<InstanceStatus> Instances => field ??=
    [
        .. instances.OrderBy(instance => instance.Refresh?.Error is null)
            .ThenBy(instance => instance.Name, StringComparer.Ordinal),
    ];

    /// <summary>The number of monitors in each state.</summary>
    public IEnumerable<BadgeView> Counts =>
        from monitor in Monitors
        group monitor by MonitorText.CreateBadge(monitor.State) into state
        select state.Key with { Text = $"{state.Count()} {state.Key.Text}" };

    public bool HasSeveralOwners => instances.DistinctBy(instance => instance.Owner).Count() > 1;

    public string FormatAge(DateTimeOffset? time) => time is { } known ? MonitorText.FormatAge(known, now) : "no data";
}
