namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page that shows the progress of a run above its report.</summary>
/// <param name="Run">The run.</param>
/// <param name="ReportVersion">
/// A value that changes when the report must be reloaded, or null if there is no report.
/// </param>
/// <param name="Revision">The change counter of the run list, for <see cref="PageFrame.Revision"/>.</param>
/// <param name="CanCancel">Whether the user can cancel the run here.</param>
public sealed record RunView(RunStatusView Run, string? ReportVersion, long Revision, bool CanCancel) : IPageView
{
    public PageFrame Frame => PageFrame.ForRun(Run.Id, "") with { Revision = Run.IsCompleted ? null : Revision };

    /// <summary>One message for each damaged or missing file.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The heading and the lines of each preliminary result, such as that of the grid.</summary>
    public IReadOnlyList<string[]> Preliminary { get; init; } = [];
}
