namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page that shows the progress of a run above its report.</summary>
/// <param name="Run">The run.</param>
/// <param name="ReportVersion">The version of the report, or null if there is none.</param>
/// <param name="Revision">The revision of the run list.</param>
/// <param name="CanCancel">Whether the user may cancel runs.</param>
public sealed record RunView(RunStatusView Run, string? ReportVersion, long Revision, bool CanCancel) : IPageView
{
    public PageFrame Frame => PageFrame.ForRun(Run.Id, "") with { Revision = Run.IsRunning ? Revision : null };
}
