namespace ScenarioGrid.Web.Pages;

/// <summary>View model of a complete page.</summary>
internal interface IPageView
{
    /// <summary>The settings of the layout around the page.</summary>
    PageFrame Frame { get; }
}
