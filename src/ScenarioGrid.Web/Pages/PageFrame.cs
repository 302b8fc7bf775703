using ScenarioGrid.Reporting.Html;

namespace ScenarioGrid.Web.Pages;

/// <summary>What all pages have: their head, and the ways to the others.</summary>
internal static class PageFrame
{
    private static readonly (string Path, string Name)[] All =
        [("/", "Campaigns"), ("/try", "Try it"), (ReferencePage.Address, "Reference"),
            (ClusterPage.Address, "Cluster")];

    private static readonly (string Path, string Name)[] OfRun =
        [("", "Report"), ("/explore", "Explore"), ("/path", "Path"), ("/map", "System")];

    /// <summary>Opens a page, its body and its header.</summary>
    /// <param name="title">What the page is about.</param>
    /// <param name="here">Address of the page among those of its kind.</param>
    /// <param name="kind">Class of the body, for its style.</param>
    /// <param name="revision">Which change of the runs it shows; null for a page that does not follow them.</param>
    /// <param name="scripts">Names of its own scripts.</param>
    public static Html Begin(string title, string here, string kind, long? revision, params string[] scripts)
    {
        var html = new Html().Raw("<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\" />")
            .Add($"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\" />")
            .Add($"<title>{title}: ScenarioGrid</title><link rel=\"icon\" href=\"data:,\" />")
            .Add($"<link rel=\"stylesheet\" href=\"{PageFiles.All["page.css"].Address}\" />");
        foreach (var script in revision is null ? scripts : [.. scripts, "page.js"])
        {
            html.Add($"<script src=\"{PageFiles.All[script].Address}\" defer=\"\"></script>");
        }

        var follows = revision is null ? "" : $" data-events=\"/events?after={revision}\"";
        html.Add($"</head><body class=\"{kind}\"{new Markup(follows)}><nav aria-label=\"Pages\"><div>");
        Links(html, All, "", here);
        return html.Add($"</div></nav><p id=\"lost\" role=\"status\" hidden=\"\">No answer; what is below is old.</p>");
    }

    /// <summary>Opens a page of one run.</summary>
    /// <param name="run">Id of the run.</param>
    /// <param name="here">What follows the run in the address.</param>
    /// <param name="revision">Which change of the runs it shows; null for a page that does not follow them.</param>
    /// <param name="scripts">Names of its own scripts.</param>
    public static Html BeginRun(string run, string here, long? revision, params string[] scripts) =>
        Tabs(Begin(run, "/", "run", revision, scripts), run, here, "");

    /// <summary>Opens a page of one path; the other page of paths shows the same one.</summary>
    public static Html BeginPath(string run, string here, long cell, string path, string[] scripts) =>
        Tabs(Begin(run, "/", "run", null, scripts), run, here,
            FormattableString.Invariant($"?cell={cell}&path={Uri.EscapeDataString(path)}"));

    private static Html Tabs(Html html, string run, string here, string chosen)
    {
        string With(string page) => page is PathPage.Address or SystemPage.Address ? page + chosen : page;
        html.Add($"<header><h1>{run}</h1><nav aria-label=\"Pages of the run\"><div>");
        Links(html, [.. OfRun.Select(p => (With(p.Path), p.Name))], $"/runs/{Uri.EscapeDataString(run)}", With(here));
        return html.Add($"<a href=\"/try?run={Uri.EscapeDataString(run)}\">What if</a></div></nav></header>");
    }

    /// <summary>Closes a page.</summary>
    public static string End(this Html html) => html.Add($"</body></html>").ToString();

    private static void Links(Html html, (string Path, string Name)[] pages, string before, string here)
    {
        foreach (var (path, name) in pages)
        {
            var mark = new Markup(path == here ? " aria-current=\"page\"" : "");
            html.Add($"<a href=\"{before + path}\"{mark}>{name}</a>");
        }
    }
}
