using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>What happened on one path of a run: told in the order of time, and drawn.</summary>
public static class PathPage
{
    /// <summary>What follows the run in its address.</summary>
    public const string Address = "/path";

    /// <summary>The page.</summary>
    /// <param name="run">Id of the run.</param>
    /// <param name="designs">The cells of the run.</param>
    /// <param name="cell">The cell that was asked for.</param>
    /// <param name="path">The path that was asked for.</param>
    /// <param name="film">What happened on it; null where there is no such path.</param>
    public static string Of(string run, RunDesigns designs, long cell, string path, PathSeries? film)
    {
        ArgumentNullException.ThrowIfNull(designs);
        var html = PageFrame.BeginPath(run, Address, cell, path, film is null ? [] : ["echarts.js", "report.js"]);
        html.Add($"<main>");
        PathPicker.Add(html, run, Address, designs, cell, path);
        if (film is null)
        {
            return html.Add($"<p>{PathPicker.Missing(designs, cell, path)}</p></main>").End();
        }

        html.Add($"<section id=\"story\">");
        PathPicker.Title(html, designs, film);
        Story(html, film);
        html.Add($"</section><section id=\"over-time\">");
        var charts = PathChart.Of(film);
        PageSections.Figure(charts.Charts[0], html);
        html.Add($"</section><section id=\"again\"><h2>The same path again</h2>");
        html.Add($"<p>This tells it in a terminal, and with --ticks it prints every step:</p>");
        html.Add($"<pre>scenariogrid trace {run} --cell {film.Cell} --path {film.Choice.Path}</pre></section></main>");
        html.Add($"<script type=\"application/json\" id=\"report-data\">{new Markup(ChartJson.Of(charts))}</script>");
        return html.End();
    }

    private static void Story(Html html, PathSeries film)
    {
        html.Add($"<ol class=\"story\">");
        foreach (var line in film.Story.Where(s => s.Seconds is not null))
        {
            html.Add($"<li><time>{line.Time}</time> <span>{line.Text}</span></li>");
        }

        html.Add($"</ol>");
        if (film.Fault is { } fault)
        {
            html.Add($"<p>{PageSections.Badge("ended early", "fail")} {fault}</p>");
        }

        // What is told of the whole path: first of the story itself, then what the path came to.
        string[] whole = [.. film.Story.Where(s => s.Seconds is null).Select(s => s.Text)];
        var end = film.Story.Where(s => s.Seconds is null).TakeWhile(s => s.Time.Length == 0).Count();
        foreach (var line in whole.Take(end))
        {
            html.Add($"<p class=\"note\">{line}</p>");
        }

        if (end < whole.Length)
        {
            html.Add($"<h3>In the end</h3><ul>");
            foreach (var line in whole.Skip(end))
            {
                html.Add($"<li>{line}</li>");
            }

            html.Add($"</ul>");
        }
    }
}
