using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Web.Pages;

/// <summary>The entries of the reference in groups, with a keyword search.</summary>
internal sealed class ReferenceIndex
{
    /// <summary>Lists the kinds of a catalog together with crises, statistics, units and keywords.</summary>
    public ReferenceIndex(ComponentCatalog catalog)
    {
        Catalog = catalog;
        Glossary = new Glossary(catalog);
        Groups = [.. ReadGroups()];
        var withPages = Groups.SelectMany(group => group.Entries).Where(entry => entry.HasPage);
        Names = withPages.Select(entry => entry.Name).ToHashSet(StringComparer.Ordinal);
    }

    public ComponentCatalog Catalog { get; }

    public Glossary Glossary { get; }

    /// <summary>
    /// The component families in execution order, followed by attacks, shocks, crises, statistics, units and the
    /// keywords of campaign files.
    /// </summary>
    public IReadOnlyList<Group> Groups { get; }

    /// <summary>The names of the entries that have a page.</summary>
    public IReadOnlySet<string> Names { get; }

    private IEnumerable<Group> ReadGroups()
    {
        var tables = Glossary.GetIndex().Tables.ToDictionary(table => table.Name, table => table.Rows);
        foreach (var family in tables["kinds"].GroupBy(row => row[0].Text))
        {
            yield return new(family.Key, [.. family.Select(row => CreateKindEntry(row[1].Text, row[2].Text))]);
        }

        yield return new("Attacks", [.. tables["attacks"].Select(row => CreateKindEntry(row[0].Text, row[1].Text))]);
        yield return new("Shocks", [.. tables["shocks"].Select(row => CreateKindEntry(row[0].Text, row[1].Text))]);
        yield return new("Crises", [.. tables["crises"].Select(row => new Entry(row[0].Text, row[1].Text))]);
        yield return new("Statistics", [.. tables["statistics"].Select(row => new Entry(row[0].Text, row[1].Text))]);

        var units = tables["units"].Select(row =>
            new Entry(row[0].Text, row[1].Text.Length > 0 ? $"Written with {row[1].Text}" : "Plain number",
                row[2].Text));
        yield return new("Units", [.. units]);

        var keywords = CampaignKeywords.All
            .Select(key => new Entry(key.Name, key.Meaning, key.Example, HasPage: false));
        yield return new("Campaign file keywords", [.. keywords]);
    }

    private Entry CreateKindEntry(string name, string description)
    {
        var kind = Catalog.Components.GetValueOrDefault(name) ?? Catalog.Shocks[name];
        var parameters = kind.Parameters.Select(parameter => new Member(parameter.Name, parameter.Name));
        var measures = kind.Ports.Where(port => port.Aggregation != Aggregation.None)
            .Select(port => new Member(port.Name, port.DisplayName));
        var protocols = Catalog.Protocols.Where(match => match.Kind == kind)
            .Select(match => new Member("protocols", match.Name));
        return new Entry(name, description) { Members = [.. parameters, .. measures, .. protocols] };
    }

    internal sealed record Group(string Name, IReadOnlyList<Entry> Entries);

    /// <summary>A parameter, measure or protocol of a kind.</summary>
    internal sealed record Member(string Name, string Label)
    {
        public bool Contains(string word) => Name.Contains(word, StringComparison.OrdinalIgnoreCase)
            || Label.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>A kind, crisis, statistic, unit or keyword.</summary>
    /// <param name="Name">The name in a campaign file.</param>
    /// <param name="Description">A one-sentence description.</param>
    /// <param name="Example">An example of the syntax, or an empty string.</param>
    /// <param name="HasPage">Whether the entry has a page of its own.</param>
    internal sealed record Entry(string Name, string Description, string Example = "", bool HasPage = true)
    {
        public IReadOnlyList<Member> Members { get; init; } = [];

        /// <summary>
        /// Matches the words of a query. Returns null unless every word occurs in the name, the description or a
        /// member. Otherwise returns the members that contain the words that the name and description lack.
        /// </summary>
        public IReadOnlyList<Member>? Match(IReadOnlyList<string> words)
        {
            var heading = $"{Name} {Description}";
            var missing = words.Where(word => !heading.Contains(word, StringComparison.OrdinalIgnoreCase)).ToList();
            var withSomeWords = Members.Where(member => missing.Exists(member.Contains))
                .DistinctBy(member => member.Label).ToList();
            if (!missing.TrueForAll(word => withSomeWords.Exists(member => member.Contains(word))))
            {
                return null;
            }

            var withAllWords = withSomeWords.FindAll(member => missing.TrueForAll(member.Contains));
            return withAllWords.Count > 0 ? withAllWords : withSomeWords;
        }
    }
}
