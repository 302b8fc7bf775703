using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>All designs of a run as points, to look for another balance than the one that the report names.</summary>
public static class ExplorePage
{
    /// <summary>The page; its script asks for the designs.</summary>
    /// <param name="run">The run.</param>
    /// <param name="version">Which results are there; null when there are none to show.</param>
    /// <param name="revision">Which change of the runs this is.</param>
    public static string Of(RunListItem run, string? version, long revision)
    {
        ArgumentNullException.ThrowIfNull(run);
        if (version is null)
        {
            var none = PageFrame.BeginRun(run.Id, "/explore", revision);
            return none.Add($"<main><p>{RunPages.Missing(run)}</p></main>").End();
        }

        var html = PageFrame.BeginRun(run.Id, "/explore", run.State == "running" ? revision : null,
            "echarts.js", "explore-chart.js", "explore.js");
        html.Add($"<main id=\"explorer\" data-designs=\"/runs/{Uri.EscapeDataString(run.Id)}/designs\"");
        html.Add($"data-version=\"{version}\">");
        html.Add($"<p id=\"missing\">{RunPages.Missing(run)}</p>");
        html.Add($"<noscript><p>This page needs scripts; every number is in the report.</p></noscript>");
        html.Add($"<p id=\"fresh\" role=\"status\" hidden=\"\">More designs are ready.");
        html.Add($"<button type=\"button\">Show new results</button></p>");
        Balance(html);
        Field(html);
        html.Add($"<section id=\"design\" hidden=\"\"></section>");
        html.Add($"<section id=\"list\"><h2>The designs shown</h2><p class=\"note\"></p>");
        html.Add($"<div class=\"table-box\"></div></section>");
        return html.Add($"</main>").End();
    }

    private static void Balance(Html html)
    {
        html.Add($"<section id=\"balance\"><div><h2>Loading the designs</h2>");
        html.Add($"<p id=\"told\" aria-live=\"polite\"></p><p id=\"caution\" aria-live=\"polite\"></p>");
        html.Add($"<p id=\"report-choice\" class=\"note\"></p></div>");
        html.Add($"<fieldset id=\"weights\"><legend>How much each goal counts</legend></fieldset></section>");
    }

    private static void Field(Html html)
    {
        html.Add($"<section id=\"field\"><figure><figcaption><h2>All designs</h2>");
        html.Add($"<div class=\"pickers\"></div></figcaption>");
        html.Add($"<p class=\"about\">Each point is one design. Choose a point to see it in full below, or press");
        html.Add($"Enter on a row of the table.</p><ul class=\"marks\"></ul>");
        html.Add($"<div class=\"plot\" role=\"img\" aria-label=\"All designs as points; the table below has them in");
        html.Add($"words.\"></div></figure>");
        html.Add($"<fieldset id=\"worlds\" hidden=\"\"><legend>Other worlds that count</legend></fieldset>");
        html.Add($"</section>");
    }
}
