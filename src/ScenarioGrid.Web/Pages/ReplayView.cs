using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page that replays one path, on the system map and as a timeline.</summary>
/// <param name="Selection">The requested configuration, case and path.</param>
/// <param name="Series">The replayed path, or null if the selection does not exist.</param>
public sealed record ReplayView(PathSelection Selection, PathSeries? Series) : IPageView
{
    public PageFrame Frame => PageFrame.ForRun(Selection.Run, PageUrls.Replay) with
    {
        Scripts = Series is null ? [] : ["system.js", "echarts.js", "report.js"],
    };
}
