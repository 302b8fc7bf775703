using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>The silos of a cluster, and the campaigns that they work on.</summary>
/// <remarks>Whole without scripts; its script asks anew every two seconds while somebody looks.</remarks>
public static class ClusterPage
{
    /// <summary>Where it is.</summary>
    public const string Address = "/cluster";

    private const string Link = $"<a href=\"{Address}\">Cluster</a>";

    /// <summary>A page without the way to this one, for those who have no cluster or may not see it.</summary>
    public static string WithoutLink(string page)
    {
        ArgumentNullException.ThrowIfNull(page);
        return page.Replace(Link, "", StringComparison.Ordinal);
    }

    /// <summary>The page.</summary>
    /// <param name="silos">The silos, in order of name.</param>
    /// <param name="waiting">Cells that have no result yet.</param>
    /// <param name="running">Campaigns that run, and how many workers each has now.</param>
    /// <param name="links">Further pages for operators: address and what it is.</param>
    public static string Of(
        IReadOnlyList<SiloLine> silos, long waiting, IReadOnlyList<(RunListItem Run, int Workers)> running,
        IReadOnlyList<(string Address, string Text)> links)
    {
        ArgumentNullException.ThrowIfNull(silos);
        ArgumentNullException.ThrowIfNull(running);
        ArgumentNullException.ThrowIfNull(links);
        var html = Begin(isLive: true);
        SiloLine[] heard = [.. silos.Where(s => s.State != SiloSummary.Unresponsive)];
        var busy = heard.Sum(s => s.Busy);
        var workers = heard.Sum(s => s.Workers);
        html.Add($"<div class=\"tiles\">");
        Tile(html, $"{silos.Count(s => s.State == "working")} of {silos.Count}", "silos work");
        Tile(html, $"{busy} of {workers}", "workers are busy");
        Tile(html, Speed(heard.Sum(s => s.StepsPerSecond)), "steps of paths a second");
        Tile(html, waiting.ToString("N0", CultureInfo.InvariantCulture), "cells wait for their result");
        html.Add($"</div>");
        html.Section("silos", "Silos", () => html.Cards(
            ["silo", "state", "workers busy", "steps a second", "cells done", "last heard", "running for", "version"],
            silos.Select(s => new Row(
            [
                new Markup($"{Html.Breakable(s.Name).Text}<small>{Html.Encode(s.Host)}</small>"), State(s.State),
                $"{s.Busy} of {s.Workers}", Speed(s.StepsPerSecond),
                s.Cells.ToString("N0", CultureInfo.InvariantCulture), $"{RunPages.Time(s.SilentSeconds)} ago",
                RunPages.Time(s.UpSeconds), s.Engine,
            ]))));
        html.Section("queue", "Campaigns that run", () => Queue(running, busy, html));
        if (links.Count > 0)
        {
            html.Add($"<p class=\"groups\">");
            foreach (var (address, text) in links)
            {
                html.Add($"<a href=\"{address}\">{text}</a>");
            }

            html.Add($"</p>");
        }

        return html.Add($"</main>").End();
    }

    /// <summary>The page of a machine that computes alone.</summary>
    public static string Alone() => Begin(isLive: false)
        .Add($"<section><p>This machine computes alone. Begin a cluster on it, and see its campaigns here:</p>")
        .Add($"<pre>scenariogrid cluster up\nscenariogrid ui --cluster local</pre></section></main>").End();

    /// <summary>The page when the cluster says no, or nothing.</summary>
    /// <param name="problem">Why, as a sentence.</param>
    public static string Refused(string problem) => Begin(isLive: true)
        .Add($"<section><p role=\"alert\">{problem}</p></section></main>").End();

    private static Html Begin(bool isLive) => PageFrame
        .Begin("Cluster", Address, "cluster", null, isLive ? ["page.js"] : [])
        .Add($"<header><h1>Cluster</h1></header><main>");

    private static void Tile(Html html, string value, string name) =>
        html.Add($"<div class=\"tile\"><b>{value}</b><span>{name}</span></div>");

    private static void Queue(IReadOnlyList<(RunListItem Run, int Workers)> running, int busy, Html html)
    {
        if (running.Count == 0)
        {
            html.Add($"<p>No campaign runs.</p>");
            return;
        }

        html.Cards(["campaign", "by", "cells", "left", "share of busy workers"], running.Select(r => new Row(
        [
            new Markup($"<a href=\"/runs/{Uri.EscapeDataString(r.Run.Id)}\">{Html.Encode(r.Run.Id)}</a>"), r.Run.Owner,
            RunPages.Progress(r.Run), RunPages.Time(r.Run.SecondsLeft),
            r.Workers == 0 ? "none now" : FormattableString.Invariant(
                $"{Math.Round(100.0 * r.Workers / busy)} % ({r.Workers} of {busy})"),
        ])));
    }

    private static Markup State(string state) =>
        PageSections.Badge(state, state switch { "working" => "pass", "draining" => "undecided", _ => "fail" });

    private static string Speed(double stepsPerSecond) => DisplayUnit.Text(Math.Round(stepsPerSecond), Count.Info);
}

/// <summary>What a silo last said of itself.</summary>
/// <param name="Name">Its address.</param>
/// <param name="Host">Name of its machine, and process.</param>
/// <param name="State">working, draining, fenced or silent.</param>
/// <param name="Engine">Version of its engine.</param>
/// <param name="Busy">Workers that compute.</param>
/// <param name="Workers">All its workers.</param>
/// <param name="StepsPerSecond">Steps of paths that it computes in a second.</param>
/// <param name="Cells">Cells it has finished since it started.</param>
/// <param name="SilentSeconds">How long it has said nothing.</param>
/// <param name="UpSeconds">How long it has been running.</param>
public sealed record SiloLine(
    string Name, string Host, string State, string Engine, int Busy, int Workers, double StepsPerSecond, long Cells,
    double SilentSeconds, double UpSeconds);
