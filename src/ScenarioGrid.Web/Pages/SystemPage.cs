using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>The instances of a campaign, who reads whom, where the money is lost, and how a path runs through
/// them.</summary>
public static class SystemPage
{
    /// <summary>What follows the run in its address.</summary>
    public const string Address = "/map";

    /// <summary>The last stage of each layer, in the order of a tick.</summary>
    private static readonly (Stage Last, string Name)[] Layers =
    [
        (Stage.Market, "Markets"),
        (Stage.Rollup, "Chains and what they rest on"),
        (Stage.Governance, "Bridges and governance"),
        (Stage.Oracle, "Oracles"),
        (Stage.Protocol, "Protocols and their users"),
        (Stage.Venue, "Trading"),
        (Stage.Defence, "Defences"),
    ];

    /// <summary>The page; see <see cref="PathPage.Of"/>.</summary>
    public static string Of(string run, RunDesigns designs, long cell, string path, PathSeries? film)
    {
        ArgumentNullException.ThrowIfNull(designs);
        var html = PageFrame.BeginPath(run, Address, cell, path, film is null ? [] : ["system.js"]);
        html.Add($"<main>");
        PathPicker.Add(html, run, Address, designs, cell, path);
        if (film is null)
        {
            return html.Add($"<p>{PathPicker.Missing(designs, cell, path)}</p></main>").End();
        }

        var parts = SystemParts.Of(film);
        html.Add($"<section id=\"system\">");
        PathPicker.Title(html, designs, film);
        html.Add($"<p class=\"note\">{parts.Sentence}</p>");
        Player(html, film);
        Map(html, designs.Campaign, film, parts);
        html.Add($"<details><summary>Show as table</summary>");
        html.Cards(["part", "kind", "rests on", parts.Head, "lost on this path", "not as usual on this path"],
            film.System.Select((part, i) => new Row(
            [
                part.Name, parts.KindOf(i), parts.Reads(i), parts.ShareText(i), parts.LossText(i), parts.States(i),
            ])));
        html.Add($"</details></section></main>");
        html.Add($"<script type=\"application/json\" id=\"map-data\">{new Markup(ChartJson.Of(parts.Data))}</script>");
        return html.End();
    }

    private static void Player(Html html, PathSeries film)
    {
        var last = Math.Max(0, film.Seconds.Count - 1);
        html.Add($"<div class=\"player\"><button type=\"button\" id=\"play\">Play</button>");
        html.Add($"<input type=\"range\" id=\"time\" min=\"0\" max=\"{last}\" value=\"{last}\"");
        html.Add($"aria-label=\"Time on the path\" /><output id=\"clock\" for=\"time\">");
        html.Add($"{(film.Clocks is [.., var end] ? end : "")}</output></div><p id=\"event\" class=\"note\"></p>");
    }

    private static void Map(Html html, Campaign campaign, PathSeries film, SystemParts parts)
    {
        html.Add($"<div class=\"system\"><div id=\"edges\"></div>");
        foreach (var (name, here) in Placed(campaign))
        {
            html.Add($"<h3>{name}</h3><ul>");
            foreach (var i in here)
            {
                html.Add($"<li><button type=\"button\" class=\"part\" data-part=\"{i}\"");
                html.Add($"aria-describedby=\"about-{i}\">");
                html.Add($"<b>{film.System[i].Name}</b><small>{parts.KindOf(i)}</small>");
                html.Add($"<span class=\"share\">{parts.ShareShort(i)}</span>");
                html.Add($"<span class=\"state\"></span><span class=\"lost\"></span></button>");
                html.Add($"<span id=\"about-{i}\" hidden=\"\">{parts.About(i)}</span></li>");
            }

            html.Add($"</ul>");
        }

        html.Add($"</div>");
    }

    /// <summary>The instances of each layer, each near those of the layers above that it names or that name it, so that
    /// lines cross less. It goes by the slots as written: a part has the same place in every design.</summary>
    private static IEnumerable<(string Name, IReadOnlyList<int> Parts)> Placed(Campaign campaign)
    {
        var places = new Dictionary<string, double>();
        var first = Stage.Market;
        foreach (var (last, name) in Layers)
        {
            var from = first;
            var parts = campaign.Instances;
            bool AreJoined(InstanceSpec a, string b) => a.Slots.Values.Any(names => names.Contains(b))
                || parts.First(p => p.Name == b).Slots.Values.Any(names => names.Contains(a.Name));
            int[] here = [.. parts.Index().Where(i => i.Item.Kind.Stage >= from && i.Item.Kind.Stage <= last)
                .OrderBy(i => places.Where(p => AreJoined(i.Item, p.Key)).Select(p => p.Value).DefaultIfEmpty(0.5)
                    .Average()).Select(i => i.Index)];
            foreach (var (place, part) in here.Index())
            {
                places[parts[part].Name] = (place + 0.5) / here.Length;
            }

            first = last + 1;
            if (here.Length > 0)
            {
                yield return (name, here);
            }
        }
    }
}
