using ScenarioGrid.Reporting.Html;

namespace ScenarioGrid.Web.Pages;

/// <summary>The list of everything that campaigns are made of; each has a page of its own.</summary>
internal static class ReferencePage
{
    /// <summary>Where it is.</summary>
    public const string Address = "/reference";

    /// <summary>Most parts that are named of a kind that was found by them.</summary>
    private const int PartsMost = 6;

    /// <summary>The page.</summary>
    /// <param name="index">The entries of the reference.</param>
    /// <param name="text">What is searched for, or nothing.</param>
    public static string Of(ReferenceIndex index, string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var html = PageFrame.Begin("Reference", Address, "reference", null, "reference.js");
        html.Add($"<header><div><h1>Reference</h1>");
        html.Add($"<p>What a campaign can be made of, with its equations, sources and settings.</p></div>");
        html.Add($"<form id=\"find\" action=\"{Address}\" role=\"search\"><input type=\"search\" name=\"text\"");
        html.Add($"value=\"{text}\" placeholder=\"bad debt, oracle, window\" aria-label=\"Search the reference\" />");
        html.Add($"<button>Search</button></form></header><main>");
        var groups = index.Search(text);
        html.Add($"<p class=\"groups\">");
        foreach (var (name, _) in groups)
        {
            html.Add($"<a href=\"#{Id(name)}\">{name}</a>");
        }

        html.Add($"</p><p class=\"note\" role=\"status\">{Says(text, groups.Sum(g => g.Entries.Count))}</p>");
        foreach (var (name, entries) in groups)
        {
            html.Section(Id(name), name, () => Group(entries, html));
        }

        return html.Add($"</main>").End();
    }

    /// <summary>The page of a name.</summary>
    internal static string AddressOf(string name) => $"{Address}/{Uri.EscapeDataString(name)}";

    /// <summary>Target of links to a group.</summary>
    internal static string Id(string group) => group.ToLowerInvariant().Replace(' ', '-');

    private static string Says(string text, int count) =>
        text.Trim().Length == 0
            ? "In each step of simulated time the parts act in this order: markets first, defences last. What strikes "
                + "them, and the words of a campaign file, follow."
            : count switch
            {
                0 => $"Nothing is like '{text}'.",
                1 => $"One entry is like '{text}'.",
                _ => FormattableString.Invariant($"{count} entries are like '{text}'."),
            };

    private static void Group(IReadOnlyList<ReferenceIndex.Found> entries, Html html)
    {
        html.Add($"<dl class=\"entries\">");
        foreach (var (entry, parts) in entries)
        {
            html.Add(entry.HasPage ? (FormattableString)$"<dt><a href=\"{AddressOf(entry.Name)}\">{entry.Name}</a></dt>"
                : $"<dt>{entry.Name}</dt>");
            html.Add($"<dd>{entry.Meaning}.");
            if (entry.Example.Length > 0)
            {
                html.Add($"<code>{entry.Example}</code>");
            }

            foreach (var part in parts.Take(PartsMost))
            {
                html.Add($"<a class=\"found\" href=\"{AddressOf(entry.Name)}#{part.Name}\">{part.Words}</a>");
            }

            html.Add($"{(parts.Count > PartsMost ? $"and {parts.Count - PartsMost} more" : "")}</dd>");
        }

        html.Add($"</dl>");
    }
}
