using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Web.Pages;

/// <summary>Everything that the reference lists, in groups, and how it is searched.</summary>
internal sealed class ReferenceIndex
{
    /// <summary>Lists the kinds of a catalog together with crises, statistics, units and keywords.</summary>
    public ReferenceIndex(ComponentCatalog catalog)
    {
        Catalog = catalog;
        Glossary = new Glossary(catalog);
        Groups = [.. Read()];
        var withPages = Groups.SelectMany(group => group.Entries).Where(entry => entry.HasPage);
        Names = withPages.Select(entry => entry.Name).ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>The kinds that are listed.</summary>
    public ComponentCatalog Catalog { get; }

    /// <summary>What has a page.</summary>
    public Glossary Glossary { get; }

    /// <summary>Families in the order of a tick, then what strikes them, then the words of a campaign file.</summary>
    public IReadOnlyList<(string Name, IReadOnlyList<Entry> Entries)> Groups { get; }

    /// <summary>Names that texts can link to: all with a page that nobody takes for an ordinary word.</summary>
    public IReadOnlySet<string> Names { get; }

    /// <summary>The groups with what is like a text, and the parts by which it is.</summary>
    public IReadOnlyList<(string Name, IReadOnlyList<Found> Entries)> Search(string text)
    {
        var words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return [.. Groups.Select(g => (g.Name, (IReadOnlyList<Found>)[.. g.Entries.Select(e => e.Find(words))
            .OfType<Found>()])).Where(g => g.Item2.Count > 0)];
    }

    private IEnumerable<(string, IReadOnlyList<Entry>)> Read()
    {
        var tables = Glossary.All().Tables.ToDictionary(t => t.Name, t => t.Rows);
        foreach (var family in tables["kinds"].GroupBy(r => r[0].Text))
        {
            yield return (family.Key, [.. family.Select(r => Kind(r[1].Text, r[2].Text))]);
        }

        yield return ("Attacks", [.. tables["attacks"].Select(r => Kind(r[0].Text, r[1].Text))]);
        yield return ("Shocks", [.. tables["shocks"].Select(r => Kind(r[0].Text, r[1].Text))]);
        yield return ("Crises", [.. tables["crises"].Select(r => new Entry(r[0].Text, r[1].Text, "", [], true))]);
        yield return ("Statistics",
            [.. tables["statistics"].Select(r => new Entry(r[0].Text, r[1].Text.TrimEnd('.'), "", [], true))]);
        yield return ("Units", [.. tables["units"].Select(r =>
            new Entry(r[0].Text, r[1].Text.Length > 0 ? $"Written with {r[1].Text}" : "A plain number", r[2].Text, [],
                true))]);
        yield return ("Words of a campaign file",
            [.. CampaignKeywords.All.Select(w => new Entry(w.Name, w.Meaning.TrimEnd('.'), w.Example, [], false))]);
    }

    private Entry Kind(string name, string meaning)
    {
        var kind = Catalog.Components.GetValueOrDefault(name) ?? Catalog.Shocks[name];
        return new Entry(name, meaning, "",
        [
            .. kind.Parameters.Select(p => new Part(p.Name, p.Name)),
            .. kind.Ports.Where(p => p.Aggregation != Aggregation.None).Select(p => new Part(p.Name, p.DisplayName)),
        ], true);
    }

    /// <param name="Name">The parameter or measure.</param>
    /// <param name="Words">What it is called.</param>
    internal sealed record Part(string Name, string Words);

    /// <param name="Entry">What is like the text.</param>
    /// <param name="Parts">Its parts that are, where its name and meaning are not.</param>
    internal sealed record Found(Entry Entry, IReadOnlyList<Part> Parts);

    /// <param name="Name">Name in a campaign file.</param>
    /// <param name="Meaning">What it is, in a sentence.</param>
    /// <param name="Example">How it is written, or nothing.</param>
    /// <param name="Parts">Parameters and measures.</param>
    /// <param name="HasPage">True when there is more to say.</param>
    internal sealed record Entry(
        string Name, string Meaning, string Example, IReadOnlyList<Part> Parts, bool HasPage)
    {
        public Found? Find(IReadOnlyList<string> words)
        {
            string[] open = [.. words.Where(w => !Has(Name, w) && !Has(Meaning, w))];
            Part[] any = [.. Parts.Where(p => open.Any(w => Has(p, w))).DistinctBy(p => p.Words)];
            Part[] whole = [.. any.Where(p => open.All(w => Has(p, w)))];
            return open.All(w => any.Any(p => Has(p, w))) ? new Found(this, whole.Length > 0 ? whole : any) : null;
        }

        private static bool Has(Part part, string word) => Has(part.Name, word) || Has(part.Words, word);

        private static bool Has(string text, string word) => text.Contains(word, StringComparison.OrdinalIgnoreCase);
    }
}
