using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The reference pages of campaign keys, terms of the field and protocols.</summary>
internal sealed class TopicPages(ComponentCatalog catalog)
{
    /// <summary>The names of all topics, each as one word for a command line.</summary>
    public IEnumerable<string> Names => Term.All.SelectMany(term => term.Names)
        .Concat(catalog.Protocols.Select(protocol => protocol.Name))
        .Select(name => name.Replace(' ', '-').ToLowerInvariant()).Concat(CampaignKeywords.All.Select(key => key.Name));

    /// <summary>Returns the page of a topic, or null if there is none.</summary>
    public Explanation? Find(string name) => FindKey(name) ?? FindTerm(name) ?? FindProtocol(name);

    /// <summary>Returns the tables of all topics, for the index.</summary>
    public IEnumerable<FactTable> GetTables()
    {
        yield return CreateTable(catalog.Protocols.OrderBy(match => match.Name, StringComparer.OrdinalIgnoreCase));
        yield return CreateTable(CampaignKeywords.All);
        var terms = Term.All.Select(term => new[] { term.Title, KindPages.GetFirstSentence(term.Definition) });
        yield return FactTable.FromText("terms", ["name", "meaning"], terms);
    }

    /// <summary>Creates a table of protocols and the kinds that model them.</summary>
    public static FactTable CreateTable(IEnumerable<ProtocolMatch> matches)
    {
        var rows = matches.GroupBy(match => (Kind: match.Kind.Name, match.Scope), match => match.Name)
            .Select(names => new[] { string.Join(", ", names), names.Key.Kind, names.Key.Scope });
        return FactTable.FromText("protocols", ["name", "kind", "scope"], rows);
    }

    private static FactTable CreateTable(IEnumerable<CampaignKeyword> keys) =>
        FactTable.FromText("keys", ["name", "meaning"], keys.Select(key => new[] { key.Name, key.Meaning }));

    private static DocParagraph ToParagraph(Term term) => new($"{term.Title}: {term.Definition}", IsCode: false);

    private static Explanation? FindKey(string name)
    {
        var key = CampaignKeywords.All.FirstOrDefault(
            known => $".{known.Name}".EndsWith($".{name}", StringComparison.OrdinalIgnoreCase));
        if (key is null)
        {
            return null;
        }

        var lastPart = key.Name.Split('.')[^1];
        var terms = Term.All.Where(term => term.HasName(lastPart)).Select(ToParagraph);
        var children = CampaignKeywords.All.Where(k => k.Name.StartsWith($"{key.Name}.", StringComparison.Ordinal));
        var includesKey = key.Example.StartsWith($"{lastPart}:", StringComparison.Ordinal);
        return new Explanation(key.Name, "key of a campaign file", key.Meaning, [.. terms], [], [CreateTable(children)])
        {
            Example = includesKey ? key.Example : $"{lastPart}:\n  {key.Example}",
        };
    }

    private Explanation? FindTerm(string name)
    {
        if (Term.All.Where(known => known.HasName(name)).ToList() is not [var term, .. var homonyms])
        {
            return null;
        }

        var kinds = catalog.Components.Values.OrderBy(kind => kind.Name, StringComparer.Ordinal).ToList();
        var parameters =
            from kind in kinds
            from parameter in kind.Parameters
            where term.HasName(parameter.Name)
            select CreateRow(kind, parameter.Name, XmlDocs.Summary(parameter.Property));
        var measures =
            from kind in kinds
            from port in kind.Ports
            where port.Aggregation != Aggregation.None && term.HasName(port.DisplayName)
            select CreateRow(kind, port.Name, XmlDocs.Summary(port));
        string[] columns = ["name", "meaning"];
        FactTable[] tables =
            [FactTable.FromText("parameters", columns, parameters), FactTable.FromText("measures", columns, measures)];
        return new Explanation(term.Title, "term", term.Definition, [.. homonyms.Select(ToParagraph)], [], tables);
    }

    private static string[] CreateRow(ComponentKind kind, string member, string summary) =>
        [$"{kind.Name}.{member}", KindPages.GetFirstSentence(summary)];

    private Explanation? FindProtocol(string name)
    {
        if (catalog.MatchProtocol(name) is not [var first, ..] matches)
        {
            return null;
        }

        var subject = string.Join(", ", matches.Select(match => match.Name).Distinct());
        var summary = $"The closest kind for {first.Name} is {first.Kind.Name}. "
            + $"For an example, run: scenariogrid explain {first.Kind.Name}";
        return new Explanation(subject, "protocol or product", summary, [], [], [CreateTable(matches)]);
    }
}
