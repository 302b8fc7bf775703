using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>View model of the page of a registered instance.</summary>
/// <param name="status">The state of the instance.</param>
/// <param name="monitors">All monitors that the user may see.</param>
/// <param name="snapshots">The snapshots, or null if the instance has none yet.</param>
/// <param name="now">The current time.</param>
public sealed class InstanceView(
    InstanceStatus status, IReadOnlyList<MonitorStatus> monitors, SnapshotsView? snapshots, DateTimeOffset now)
    : IPageView
{
    public PageFrame Frame => MonitorText.CreateFrame(status.Name);

    public InstanceStatus Status => status;

    public SnapshotsView? Snapshots => snapshots;

    /// <summary>The monitors that use the instance, worst state first.</summary>
    public IEnumerable<MonitorStatus> Monitors => monitors
        .Where(monitor => monitor.Owner == status.Owner && status.Monitors.Contains(monitor.Name.Split('@')[0]))
        .OrderBy(monitor => MonitorText.GetRank(monitor.State));

    public string FormatAge(DateTimeOffset time) => MonitorText.FormatAge(time, now);
}
