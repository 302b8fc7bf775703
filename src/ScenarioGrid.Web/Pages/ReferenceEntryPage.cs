using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Web.Pages;

/// <summary>What there is to say of one kind, crisis, statistic or unit: the same that explain prints, with links.
/// </summary>
internal sealed partial class ReferenceEntryPage(ReferenceIndex index)
{
    private static readonly Dictionary<string, (string Title, string About, bool IsOpen)> Tables = new()
    {
        ["parameters"] = ("Settings", "What a campaign can set or vary, and its range.", true),
        ["slots"] = ("Coupled to", "Other parts of the system that it names, and which kinds these can be.", true),
        ["measures"] = ("Measures", "What each simulated future comes to; objectives and thresholds are made of them.",
            true),
        ["stress inputs"] = ("Dials", "What shocks turn.", true),
        ["reference cases"] = ("Checked against", "Results that it reproduces: directly, or through a test oracle. An "
            + "oracle is an independent implementation that reaches the numbers, and with which tests compare the "
            + "model at a tolerance of their own.", false),
        ["ports"] = ("What goes in and out", "Quantities that it reads of others, or shows them.", false),
        ["roles"] = ("Roles", "Who can be struck: name a part of your system for each that it has.", true),
        ["events"] = ("What happens", "", true),
        ["accepted"] = ("How it is written", "", true),
    };

    /// <summary>The page; null when nothing has that name.</summary>
    /// <param name="name">Name as in a campaign file.</param>
    /// <param name="examples">Names of campaigns that use it.</param>
    public string? Of(string name, IReadOnlyList<string> examples)
    {
        ArgumentNullException.ThrowIfNull(examples);
        if (index.Glossary.Find(name) is not { } page)
        {
            return null;
        }

        var html = PageFrame.Begin(page.Subject, ReferencePage.Address, "reference", null);
        html.Add($"<header><div><h1>{page.Subject}</h1><p class=\"facts\">{Group(page)}</p></div></header>");
        html.Add($"<main><section><p>{Linked(page.Summary, page.Subject)}</p>");
        Facts(page, html);
        Coupled(page.Subject, html);
        html.Add($"</section>");
        if (page.Remarks.Count > 0)
        {
            html.Section("equations", "Equations and sources", () => Remarks(page, html));
        }

        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var table in page.Tables.Where(t => t.Rows.Count > 0))
        {
            Table(page, table, ids, html);
        }

        if (examples.Count > 0)
        {
            html.Section("examples", "Examples", () => html.Add($"<p>Campaigns that use it, ready to be run:")
                .Add($"{List(examples, e => $"/try?example={Uri.EscapeDataString(e)}")}</p>"));
        }

        return html.Add($"</main>").End();
    }

    /// <summary>The page for a name that nothing has.</summary>
    public string Missing(string name) => PageFrame.Begin("Reference", ReferencePage.Address, "reference", null)
        .Add($"<header><h1>Reference</h1></header><main><p>{index.Glossary.Missing(name)}</p>")
        .Add($"<p><a href=\"{ReferencePage.Address}\">Everything there is</a></p></main>").End();

    private Markup Group(Explanation page)
    {
        var group = index.Groups.FirstOrDefault(g => g.Entries.Any(e => e.Name == page.Subject)).Name;
        var owner = page.Subject.Split('.')[0];
        return group is not null
            ? new($"<a href=\"{ReferencePage.Address}#{ReferencePage.Id(group)}\">"
                + $"{Html.Encode(Prose.Capitalise(page.What))}</a>")
            : index.Names.Contains(owner)
                ? new($"{Html.Encode(Prose.Capitalise(page.What))} of {Link(owner)}")
            : new(Html.Encode(Prose.Capitalise(page.What)));
    }

    private void Facts(Explanation page, Html html)
    {
        if (page.Facts.Count > 0)
        {
            html.Add($"<dl class=\"facts-list\">");
            foreach (var fact in page.Facts)
            {
                html.Add($"<dt>{fact.Name}</dt><dd>{Linked(fact.Value.Text, page.Subject)}</dd>");
            }

            html.Add($"</dl>");
        }
    }

    /// <summary>Who can name a component, and whom a shock can strike.</summary>
    private void Coupled(string name, Html html)
    {
        var catalog = index.Catalog;
        var (about, others) = catalog.Components.TryGetValue(name, out var kind)
            ? ("Can be named by", SlotCompatibility.Users(catalog, kind))
            : catalog.Shocks.TryGetValue(name, out var shock) ? ("Can strike", SlotCompatibility.Struck(catalog, shock))
            : ("", []);
        if (others.Count > 0)
        {
            html.Add($"<p>{about} {List(others, ReferencePage.AddressOf)}.</p>");
        }
    }

    private void Remarks(Explanation page, Html html)
    {
        foreach (var passage in page.Remarks)
        {
            html.Add(passage.IsCode ? (FormattableString)$"<pre tabindex=\"0\">{passage.Text}</pre>"
                : $"<p>{Linked(passage.Text, page.Subject)}</p>");
        }
    }

    private void Table(Explanation page, FactTable table, HashSet<string> ids, Html html)
    {
        var (title, about, isOpen) = Tables.GetValueOrDefault(
            table.Name, (Prose.Capitalise(table.Name), "", true));
        var slots = table.Name == "slots" ? index.Catalog.Components[page.Subject].Slots : [];
        string[] more = slots.Count > 0 ? ["kinds"] : [];
        html.Section(ReferencePage.Id(title), title, () =>
        {
            html.Add($"<p class=\"note\">{about}</p>");
            html.Raw(isOpen ? "" : "<details><summary>Show</summary>");
            html.Cards([.. table.Columns, .. more], table.Rows.Select((row, i) => new Row(
            [
                .. row.Select((v, column) => (object)Cell(v, page.Subject, table.Name == "events" && column == 0)),
                .. more.Select(_ => (object)Kinds(slots[i])),
            ], ids.Add(row[0].Text) ? $" id=\"{Html.Encode(row[0].Text)}\"" : "")));
            html.Raw(isOpen ? "" : "</details>");
        });
    }

    private Markup Kinds(SlotInfo slot) =>
        List(SlotCompatibility.Fitting(index.Catalog, slot), ReferencePage.AddressOf);

    /// <summary>All of a text, also what a terminal has no room for.</summary>
    private Markup Cell(FormattedValue shown, string subject, bool isKind)
    {
        var text = shown.Value as string ?? shown.Text;
        return isKind ? Link(text) : Linked(text, subject);
    }

    private static Markup Link(string name) =>
        new($"<a href=\"{ReferencePage.AddressOf(name)}\">{Html.Encode(name)}</a>");

    private static Markup List(IEnumerable<string> names, Func<string, string> address) =>
        new(string.Join(", ", names.Select(n => $"<a href=\"{address(n)}\">{Html.Encode(n)}</a>")));

    /// <summary>A text whose names of kinds lead to their pages.</summary>
    private Markup Linked(string text, string subject) =>
        new(Hyphenated().Replace(Html.Encode(text), m =>
            m.Value != subject && index.Names.Contains(m.Value) ? Link(m.Value).Text : m.Value));

    [GeneratedRegex(@"(?<![\w-])[a-z0-9]+(-[a-z0-9]+)+(?![\w-])")]
    private static partial Regex Hyphenated();
}
