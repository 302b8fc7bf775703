using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>The path that a page shows, and the way to others: all of it is in the address.</summary>
internal static class PathPicker
{
    /// <summary>Adds links to the cells and paths that have a name, and fields for all others.</summary>
    /// <param name="html">The page.</param>
    /// <param name="run">Id of the run.</param>
    /// <param name="page">What follows the run in the address.</param>
    /// <param name="designs">The cells of the run.</param>
    /// <param name="cell">The cell that is shown.</param>
    /// <param name="path">The path that is shown, as it was asked for.</param>
    public static void Add(Html html, string run, string page, RunDesigns designs, long cell, string path)
    {
        var campaign = designs.Campaign;
        var here = $"/runs/{Uri.EscapeDataString(run)}{page}";
        void Link(string name, long to, string by, bool isHere)
        {
            var mark = new Markup(isHere ? " aria-current=\"true\"" : "");
            html.Add($"<a href=\"{here}?cell={to}&amp;path={Uri.EscapeDataString(by)}\"{mark}>{name}</a>");
        }

        html.Add($"<form class=\"chooser\" action=\"{here}\"><div>");
        html.Add($"<label>Design <input type=\"number\" name=\"cell\" min=\"0\" max=\"{designs.Grid.Count - 1}\"");
        html.Add($"value=\"{cell}\" required=\"\" /></label>");
        if (designs.Recommendation is { } choice)
        {
            Link(ReportData.NameOf(choice), choice.Cell.Index, path, choice.Cell.Index == cell);
        }

        if (campaign.Current is { } today)
        {
            Link("today", today, path, today == cell);
        }

        html.Add($"</div><div><label>Path <input name=\"path\" value=\"{path}\" required=\"\" size=\"7\"");
        html.Add($"pattern=\"[0-9]+|worst|median\" title=\"worst, median, or 0 to {campaign.Paths - 1}\" /></label>");
        foreach (var name in PathChoice.IsRanked(campaign) ? new[] { PathChoice.Worst, PathChoice.Median } : [])
        {
            Link(name, cell, name, name == path);
        }

        html.Add($"</div><button>Show</button></form>");
    }

    /// <summary>Says what is not there; null where all is.</summary>
    public static string? Missing(RunDesigns designs, long cell, string path) =>
        cell < 0 || cell >= designs.Grid.Count
            ? FormattableString.Invariant($"There is no design {cell}; designs are 0 to {designs.Grid.Count - 1}.")
            : PathChoice.IsThere(designs.Campaign, path) ? null
            : $"There is no path '{path}'; paths are 0 to {designs.Campaign.Paths - 1}"
                + (PathChoice.IsRanked(designs.Campaign) ? ", worst or median." : ".");

    /// <summary>"Design 12 (today), path 3: the worst of 64 by bad debt", and its settings below.</summary>
    public static void Title(Html html, RunDesigns designs, PathSeries film)
    {
        string?[] names =
        [
            designs.Recommendation is { } choice && choice.Cell.Index == film.Cell ? ReportData.NameOf(choice) : null,
            designs.Campaign.GetCellName(film.Cell),
        ];
        var name = string.Join(", ", names.OfType<string>());
        html.Add($"<h2>Design {film.Cell}{(name.Length > 0 ? $" ({name})" : "")},");
        html.Add($"path {film.Choice.Path}{film.Choice.Why}</h2>");
        var settings = designs.Grid.Settings(film.Cell);
        if (settings.Length > 0)
        {
            html.Add($"<p class=\"note\">{string.Join(", ", designs.Grid.Axes.Select(
                (a, i) => $"{a.Name} {a.Label(settings[i])}"))}</p>");
        }

        if (designs.Campaign.RareEvent is not null)
        {
            html.Add($"<p class=\"note\">{Prose.Capitalise(PathChoice.NotLed)}.</p>");
        }
    }
}
