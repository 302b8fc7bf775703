using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>A period in which a monitor had one state.</summary>
/// <param name="State">The state.</param>
/// <param name="Start">The start of the period.</param>
/// <param name="Evaluation">The latest evaluation at the start, or null if it is unknown.</param>
public sealed record StatusPeriod(MonitorState State, DateTimeOffset Start, MonitorEntry? Evaluation)
{
    public DateTimeOffset End { get; init; }

    public bool HasResult => MonitorText.HasResult(State);

    public BadgeView Badge => MonitorText.CreateBadge(State);

    public string Description => $"{Badge.Text}: {MonitorText.FormatTime(Start)} to {MonitorText.FormatTime(End)}";
}
