using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>
/// View model of the explorer, which plots all configurations and lets the user vary the decision rule.
/// </summary>
/// <param name="Run">The run.</param>
/// <param name="Version">A value that changes with the results, or null if there are none.</param>
/// <param name="Revision">The change counter of the run list, for <see cref="PageFrame.Revision"/>.</param>
public sealed record ExplorerView(RunStatusView Run, string? Version, long Revision) : IPageView
{
    public PageFrame Frame => PageFrame.ForRun(Run.Id, PageUrls.WhatIf) with
    {
        Revision = Run.IsRunning || Version is null ? Revision : null,
        Scripts = Version is null ? [] : ["echarts.js", "explore-chart.js", "explore.js"],
    };

    public IEnumerable<LinkView> Tabs =>
        WhatIfView.CreateTabs(WhatIfChoice.RunPrefix + Run.Id, Run.Id, WhatIfView.FrontierTab);

    public string DataUrl => Run.Url + PageUrls.Configurations;
}
