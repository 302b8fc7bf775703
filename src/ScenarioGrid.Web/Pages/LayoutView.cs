using Microsoft.AspNetCore.Components;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the layout that all pages share.</summary>
/// <param name="Frame">The settings of the page.</param>
/// <param name="ShowsCluster">Whether the menu links to the cluster page.</param>
/// <param name="Body">The content of the page.</param>
public sealed record LayoutView(PageFrame Frame, bool ShowsCluster, RenderFragment Body)
{
    /// <summary>The URL to which all links are relative.</summary>
    public required string BaseUrl { get; init; }

    /// <summary>Whether the request was authenticated.</summary>
    public required bool HasAccess { get; init; }

    /// <summary>The name of the token with which the browser has logged in, or null.</summary>
    public string? User { get; init; }

    public IEnumerable<string> ScriptUrls =>
        (Frame.Revision is null ? Frame.Scripts : Frame.Scripts.Append("page.js")).Prepend("session.js")
            .Select(name => PageFiles.All[name].Url);

    /// <summary>The URL of the stream of change events, or null if the page needs none.</summary>
    public string? EventsUrl => Frame.Revision is { } revision ? $"events?after={revision}" : null;

    public IEnumerable<LinkView> Menu
    {
        get
        {
            yield return CreateLink("Campaigns", PageUrls.Home);
            yield return CreateLink("Monitors", PageUrls.Monitors);
            yield return CreateLink("What if", PageUrls.WhatIf);
            if (ShowsCluster)
            {
                yield return CreateLink("Cluster", PageUrls.Cluster);
            }
        }
    }

    private LinkView CreateLink(string text, string url) => new(text, url, url == Frame.MenuUrl);
}
