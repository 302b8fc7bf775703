using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the searchable list of reference entries.</summary>
public sealed class ReferenceView : IPageView
{
    /// <summary>Maximum number of matching parameters and measures that are listed for one kind.</summary>
    private const int MaxMembers = 6;

    internal ReferenceView(ReferenceIndex index, string query)
    {
        Query = query;
        var words = query.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        Groups = [.. index.Groups.Select(group => Search(group, words)).Where(group => group.Entries.Count > 0)];
    }

    internal static PageFrame SharedFrame { get; } = new("Reference", PageUrls.Reference, "reference");

    public PageFrame Frame => SharedFrame with { Scripts = ["reference.js"] };

    public string Query { get; }

    /// <summary>The groups that have matching entries.</summary>
    public IReadOnlyList<Group> Groups { get; }

    public string Status => Groups.Sum(group => group.Entries.Count) switch
    {
        _ when string.IsNullOrWhiteSpace(Query) => "Components are listed in the order in which they run in each tick, "
            + "from markets to defences. Stresses and the campaign file syntax follow.",
        0 => $"No entry matches '{Query}'.",
        1 => $"One entry matches '{Query}'.",
        var count => $"{count} entries match '{Query}'.",
    };

    private static Group Search(ReferenceIndex.Group source, string[] words)
    {
        var entries =
            from entry in source.Entries
            let members = entry.Match(words)
            where members is not null
            select CreateEntry(entry, members);
        return new Group(PageUrls.CreateAnchor(source.Name), source.Name, [.. entries]);
    }

    private static Entry CreateEntry(ReferenceIndex.Entry entry, IReadOnlyList<ReferenceIndex.Member> members)
    {
        var url = entry.HasPage ? PageUrls.ForReferenceEntry(entry.Name) : null;
        var links = members.Take(MaxMembers).Select(member => new LinkView(member.Label, $"{url}#{member.Name}"));
        var omitted = members.Count > MaxMembers ? $"and {members.Count - MaxMembers} more" : "";
        return new Entry(new LinkView(entry.Name, url), entry.Description.TrimEnd('.'), entry.Example, links, omitted);
    }

    public sealed record Group(string Id, string Name, IReadOnlyList<Entry> Entries);

    public sealed record Entry(
        LinkView Name, string Description, string Example, IEnumerable<LinkView> Members, string OmittedMembers);
}
