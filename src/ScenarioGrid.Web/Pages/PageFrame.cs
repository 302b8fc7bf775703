using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>The settings that a page passes to the shared layout.</summary>
/// <param name="Title">The title of the page.</param>
/// <param name="MenuUrl">The entry of the main menu that is highlighted.</param>
/// <param name="BodyClass">The CSS class of the body.</param>
public sealed record PageFrame(string Title, string MenuUrl, string BodyClass = "")
{
    /// <summary>The names of the page's own scripts.</summary>
    public IReadOnlyList<string> Scripts { get; init; } = [];

    /// <summary>
    /// The value of the run list's change counter when the page was rendered, or null if the page needs no change
    /// events. The server notifies the page when the counter differs from this value.
    /// </summary>
    public long? Revision { get; init; }

    /// <summary>The time between the requests of a page that polls the server, or null for the default.</summary>
    public int? PollSeconds { get; init; }

    /// <summary>Links to the pages of the run, if the page belongs to one.</summary>
    public IReadOnlyList<LinkView> Tabs { get; private init; } = [];

    /// <summary>Returns the frame of a page of a run.</summary>
    /// <param name="run">The id of the run.</param>
    /// <param name="page">The URL of the page, relative to the run, or that of the page What if.</param>
    internal static PageFrame ForRun(string run, string page)
    {
        LinkView Tab(string text, string url) => new(text, PageUrls.ForRun(run) + url, url == page);

        return new PageFrame(run, PageUrls.Home, "run")
        {
            Tabs =
            [
                Tab("Report", ""),
                new LinkView("What if", PageUrls.ForWhatIf(WhatIfChoice.RunPrefix + run), page == PageUrls.WhatIf),
                Tab("Replay", PageUrls.Replay),
            ],
        };
    }
}
