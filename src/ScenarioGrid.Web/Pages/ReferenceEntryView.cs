using System.Text.RegularExpressions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Web.Pages;

/// <summary>
/// View model of the page of one reference entry. It shows the output of the explain command, with links.
/// </summary>
/// <remarks>
/// Text is represented as a sequence of <see cref="LinkView"/> pieces, in which kind names are links.
/// </remarks>
public sealed partial class ReferenceEntryView : IPageView
{
    private readonly ReferenceIndex _index;
    private readonly Explanation _entry;

    internal ReferenceEntryView(ReferenceIndex index, Explanation entry, IReadOnlyList<string> examples)
    {
        _index = index;
        _entry = entry;
        Examples = LinkAll(examples, name => PageUrls.ForWhatIf(WhatIfChoice.ExamplePrefix + name));

        // Rows are link targets. If a name occurs in several tables, the first row gets the id.
        var usedIds = new HashSet<string>(StringComparer.Ordinal);
        Tables = [.. entry.Tables.Where(table => table.Rows.Count > 0).Select(table => CreateTable(table, usedIds))];
    }

    public PageFrame Frame => ReferenceView.SharedFrame with { Title = _entry.Subject };

    /// <summary>The category of the entry, linked to its group or to the kind that it belongs to.</summary>
    public IEnumerable<LinkView> Category
    {
        get
        {
            var category = Prose.Capitalise(_entry.Category);
            var group = _index.Groups.FirstOrDefault(g => g.Entries.Any(entry => entry.Name == _entry.Subject));
            if (group is not null)
            {
                return [new(category, $"{PageUrls.Reference}#{PageUrls.CreateAnchor(group.Name)}")];
            }

            var owner = _entry.Subject.Split('.')[0];
            return _index.Names.Contains(owner) ? [new($"{category} of "), LinkToEntry(owner)] : [new(category)];
        }
    }

    public IEnumerable<LinkView> Summary => LinkKinds(_entry.Summary);

    public IReadOnlyList<(string Name, IEnumerable<LinkView> Value)> Facts =>
        field ??= [.. _entry.Facts.Select(fact => (fact.Name, LinkKinds(fact.Value.Text)))];

    /// <summary>An example in YAML, or null.</summary>
    public string? Example => _entry.Example;

    public string? ExampleNote => _entry.Overview is null ? null : "Write this under scenario.";

    /// <summary>Links to the rows of the main parameters.</summary>
    public IReadOnlyList<LinkView> MainParameters =>
        LinkAll(_entry.Overview?.Parameters.Rows.Select(row => row[0].Text) ?? [], name => $"#{name}");

    /// <summary>The kinds that can use this component, or that this shock can be applied to.</summary>
    public IReadOnlyList<LinkView> RelatedKinds => field ??= LinkAll(FindRelatedKinds(), PageUrls.ForReferenceEntry);

    public string RelatedKindsLabel =>
        _index.Catalog.Components.ContainsKey(_entry.Subject) ? "Can be used by" : "Can be applied to";

    public IReadOnlyList<(IEnumerable<LinkView> Text, bool IsCode)> Remarks => field ??=
    [
        .. _entry.Remarks.Select(remark =>
            (remark.IsCode ? [new(remark.Text)] : LinkKinds(remark.Text), remark.IsCode)),
    ];

    public IReadOnlyList<Table> Tables { get; }

    /// <summary>The example campaigns that use the entry.</summary>
    public IReadOnlyList<LinkView> Examples { get; }

    private static (string Title, string Description) DescribeTable(string name) => name switch
    {
        "parameters" => ("Parameters", "Values that a campaign can set or sweep, with their ranges."),
        "slots" => ("Slots", "References to other instances, and the kinds that can fill them."),
        "measures" => ("Measures", "Results of each path. Objectives and limits are defined on them."),
        "stress inputs" => ("Stress inputs", "Inputs that shocks can change."),
        "reference cases" => ("Reference cases", "Results that the model reproduces, directly or by way of an "
            + "independent implementation. That implementation reproduces the figures, and tests compare the "
            + "model with it at a separate tolerance."),
        "ports" => ("Ports", "Quantities that the component reads from other instances or provides to them."),
        "roles" => ("Roles", "The targets of the crisis. Assign an instance to each role that your system has."),
        "events" => ("Events", ""),
        "accepted" => ("Accepted notation", ""),
        _ => (Prose.Capitalise(name), ""),
    };

    private static LinkView LinkToEntry(string name) => new(name, PageUrls.ForReferenceEntry(name));

    /// <summary>Returns a comma-separated list of links.</summary>
    private static List<LinkView> LinkAll(IEnumerable<string> names, Func<string, string> getUrl) =>
        [.. names.SelectMany(name => new LinkView[] { new(", "), new(name, getUrl(name)) }).Skip(1)];

    /// <summary>Matches hyphenated names, which cannot be mistaken for ordinary words.</summary>
    [GeneratedRegex(@"(?<![\w-])([a-z0-9]+(?:-[a-z0-9]+)+)(?![\w-])")]
    private static partial Regex HyphenatedName();

    private IEnumerable<LinkView> LinkKinds(string text) => HyphenatedName().Split(text).Select((piece, i) =>
    {
        // Split returns the captured names at odd indices.
        var isOtherEntry = i % 2 == 1 && piece != _entry.Subject && _index.Names.Contains(piece);
        return isOtherEntry ? LinkToEntry(piece) : new LinkView(piece);
    });

    private IReadOnlyList<string> FindRelatedKinds()
    {
        var catalog = _index.Catalog;
        if (catalog.Components.TryGetValue(_entry.Subject, out var component))
        {
            return SlotCompatibility.FindUsers(catalog, component);
        }

        return catalog.Shocks.TryGetValue(_entry.Subject, out var shock)
            ? SlotCompatibility.FindTargets(catalog, shock)
            : [];
    }

    private Table CreateTable(FactTable table, HashSet<string> usedIds)
    {
        var (title, description) = DescribeTable(table.Name);
        var rows = table.Rows.Select((row, i) =>
            new Row(usedIds.Add(row[0].Text) ? row[0].Text : null, [.. CreateCells(table, i)]));
        var isCollapsed = table.Name is "reference cases" or "ports";
        return new Table(PageUrls.CreateAnchor(title), title, description, isCollapsed, [.. rows]);
    }

    private IEnumerable<(string Column, IEnumerable<LinkView> Text)> CreateCells(FactTable table, int row)
    {
        foreach (var (column, value) in table.Rows[row].Index())
        {
            // The display text may be shortened for terminals, so the full value is preferred.
            var text = value.Value as string ?? value.Text;
            if (table.Columns[column] == "kinds")
            {
                var kinds = text.Split(", ", StringSplitOptions.RemoveEmptyEntries);
                yield return ("kinds", LinkAll(kinds, PageUrls.ForReferenceEntry));
                continue;
            }

            var isKind = table.Name == "events" && column == 0;
            yield return (table.Columns[column], isKind ? [LinkToEntry(text)] : LinkKinds(text));
        }
    }

    public sealed record Table(string Id, string Title, string Description, bool IsCollapsed, IReadOnlyList<Row> Rows);

    public sealed record Row(string? Id, IReadOnlyList<(string Column, IEnumerable<LinkView> Text)> Cells);
}
