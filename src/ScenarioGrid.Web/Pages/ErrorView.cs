using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of a page that shows only an error message.</summary>
/// <param name="Frame">The settings of the layout. Its title is also the heading.</param>
/// <param name="Message">The error message.</param>
public sealed record ErrorView(PageFrame Frame, string Message) : IPageView
{
    /// <summary>The link below the message.</summary>
    public LinkView Back { get; init; } = new("All campaigns", PageUrls.Home);
}
