namespace ScenarioGrid.Web.Pages;

/// <summary>View model of a path page whose URL selects a cell or path that does not exist.</summary>
public sealed record MissingPathView(PathSelection Selection) : IPageView
{
    public PageFrame Frame => Selection.CreateFrame();
}
