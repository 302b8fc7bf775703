using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Pages;

/// <summary>Pages of the runs of a folder: all of them, and one with its report as far as it is.</summary>
/// <remarks>They are whole without scripts; the one script they have takes over what changed.</remarks>
public static class RunPages
{
    private static readonly string[] States = ["running", "completed", "interrupted", "cancelled", "killed", "broken"];

    /// <summary>The runs, newest first.</summary>
    /// <param name="runs">All runs.</param>
    /// <param name="text">What the name of a run or its campaign must contain.</param>
    /// <param name="state">The state it must have, or nothing.</param>
    /// <param name="revision">Which change of the runs this is; the page asks for later ones.</param>
    /// <param name="nowUtc">Now.</param>
    public static string All(
        IReadOnlyList<RunListItem> runs, string text, string state, long revision, DateTime nowUtc)
    {
        RunListItem[] shown = [.. runs
            .Where(r => (r.Id + ' ' + r.Campaign).Contains(text, StringComparison.OrdinalIgnoreCase)
                && (state.Length == 0 || r.State == state))
            .OrderByDescending(r => r.StartedUtc, StringComparer.Ordinal).ThenBy(r => r.Id, StringComparer.Ordinal)];
        var html = PageFrame.Begin("Campaigns", "/", "", revision);
        html.Add($"<header><div><h1>Campaigns</h1></div><form>");
        html.Add($"<input name=\"text\" value=\"{text}\" placeholder=\"name\" aria-label=\"Name contains\" />");
        html.Add($"<select name=\"state\" aria-label=\"State\"><option value=\"\">every state</option>");
        foreach (var one in States)
        {
            html.Add($"<option{new Markup(one == state ? " selected=\"\"" : "")}>{one}</option>");
        }

        html.Add($"</select><button>Filter</button></form></header><main><section>");
        if (shown.Length == 0)
        {
            var none = runs.Count == 0 ? "No run yet; begin one with: scenariogrid run FILE" : "No run is like that.";
            html.Add($"<p>{none}</p>");
        }
        else
        {
            var hasOwners = runs.Any(r => r.Owner.Length > 0);
            string[] owner = hasOwners ? ["by"] : [];
            html.Cards(["run", "state", "cells", "left", "begun", .. owner, "result"], shown.Select(run => new Row(
            [
                new Markup(Chosen(run)
                    + $"<a href=\"/runs/{Uri.EscapeDataString(run.Id)}\">{Html.Encode(run.Id)}</a>"),
                State(run), Progress(run), Time(run.SecondsLeft), Ago(run, nowUtc),
                .. owner.Select(_ => run.Owner), run.Verdict,
            ])));
        }

        html.Add($"<p class=\"note\">{shown.Length} of {runs.Count} runs</p>");
        if (shown.Count(r => r.HasReport) > 1)
        {
            html.Add($"<form id=\"compare\" action=\"/compare\"><button>Compare</button>");
            html.Add($"<span class=\"note\">the two runs that are ticked</span></form>");
        }

        return html.Add($"</section></main>").End();
    }

    /// <summary>One run above its report.</summary>
    /// <param name="run">The run.</param>
    /// <param name="report">Which report is there; null when there is none.</param>
    /// <param name="revision">Which change of the runs this is.</param>
    /// <param name="nowUtc">Now.</param>
    /// <param name="mayCancel">True for those who may end it.</param>
    public static string One(RunListItem run, string? report, long revision, DateTime nowUtc, bool mayCancel)
    {
        ArgumentNullException.ThrowIfNull(run);
        var html = PageFrame.BeginRun(run.Id, "", run.State == "running" ? revision : null);
        html.Add($"<main><p>{State(run)} {Progress(run)} {Begun(run, nowUtc)} {Missing(run)}</p>");
        if (mayCancel && run.State == "running")
        {
            html.Add($"<form method=\"post\" action=\"/runs/{Uri.EscapeDataString(run.Id)}/cancel\">");
            html.Add($"<button>End it</button></form>");
        }

        html.Add($"</main>");
        if (report is not null)
        {
            html.Add($"<p class=\"loading note\">Loading the report</p>");
            html.Add($"<iframe src=\"/runs/{Uri.EscapeDataString(run.Id)}/report\" data-version=\"{report}\"");
            html.Add($"title=\"Report of {run.Id}\"></iframe>");
        }

        return html.End();
    }

    /// <summary>Says what keeps somebody from a page, and leads back.</summary>
    public static string Refused(string problem) => PageFrame.Begin("No page", "", "refused", null)
        .Add($"<header><h1>This cannot be shown</h1></header><main><section><p role=\"alert\">{problem}</p>")
        .Add($"<p><a href=\"/\">All campaigns</a></p></section></main>").End();

    /// <summary>Why a run has no report, or not a whole one.</summary>
    internal static string Missing(RunListItem run) => run switch
    {
        { State: "broken" } => run.Verdict,
        { Doubtful: > 0 } => $"Do not act on it: {VerdictText.DescribeDispute(run.Doubtful)}. "
            + $"Start a third silo, then: scenariogrid retry {run.Id}",
        { Cells: > RunFolder.KeptCellsMost } => "It is too large for a report; ask it with: "
            + $"scenariogrid query {run.Id} \"select ...\"",
        { Done: 0 } => "No cell has arrived yet.",
        { State: "completed" } => "",
        { State: "running" } => "Not all cells are there yet, so the advice may still change.",
        { Owner.Length: > 0 } => "The report is of a part of the cells.",
        _ => $"The report is of a part of the cells; go on with: scenariogrid resume {run.Id}",
    };

    /// <summary>A box to choose a run for the comparison; none where it has no results.</summary>
    private static string Chosen(RunListItem run) => !run.HasReport ? ""
        : $"<input type=\"checkbox\" form=\"compare\" name=\"run\" value=\"{Html.Encode(run.Id)}\" "
            + $"aria-label=\"Compare {Html.Encode(run.Id)}\" />";

    private static Markup State(RunListItem run) => new(
        $"<span class=\"badge {run.State switch { "running" => "choice", "completed" => "plain", _ => "fail" }}\">"
        + $"{Html.Encode(run.State)}</span>");

    internal static Markup Progress(RunListItem run) => new(run.Cells is null ? "" : FormattableString.Invariant(
        $"<progress value=\"{run.Done}\" max=\"{run.Cells}\" aria-label=\"Cells\"></progress>")
        + FormattableString.Invariant($"{run.Done:N0} of {run.Cells:N0}"));

    private static string Begun(RunListItem run, DateTime nowUtc) =>
        Ago(run, nowUtc) is { Length: > 0 } ago ? $"cells, begun {ago}." : "";

    private static string Ago(RunListItem run, DateTime nowUtc) =>
        RunListItem.Age(run.StartedUtc, nowUtc) is { } seconds ? Time(seconds) + " ago" : "";

    internal static string Time(double? seconds) =>
        seconds is { } time ? QuantityFormatter.Text(Math.Round(time), Second.Info) : "";
}
