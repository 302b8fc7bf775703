using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The equations of a part that several kinds use. The reference pages give them once.</summary>
/// <param name="Name">The name of the part in words, such as "liquidity pool".</param>
/// <param name="Paragraphs">Its summary and remarks.</param>
/// <param name="Kinds">The names of the kinds that use it, in alphabetical order.</param>
internal sealed record SharedMechanism(string Name, IReadOnlyList<DocParagraph> Paragraphs, IReadOnlyList<string> Kinds)
{
    /// <summary>The anchor of its section on the page of all mechanisms.</summary>
    public string Anchor => Name.Replace(' ', '-').ToLowerInvariant();

    /// <summary>Returns the mechanisms of a catalog, by name.</summary>
    public static List<SharedMechanism> FindAll(ComponentCatalog catalog)
    {
        var uses =
            from kind in catalog.Components.Values
            from part in kind.Parts.Union(kind.WithPlaceholderBook()?.Parts ?? [])
            where XmlDocs.Remarks(part).Count > 0
            group kind.Name by part;
        var shared = uses.Where(users => users.Count() > 1).GroupBy(users => GetName(users.Key));
        var mechanisms = shared.Select(parts => new SharedMechanism(
            parts.Key,
            [.. XmlDocs.Describe(parts.Select(users => users.Key))],
            [.. parts.SelectMany(users => users).Distinct().Order(StringComparer.Ordinal)]));
        return [.. mechanisms.OrderBy(mechanism => mechanism.Name, StringComparer.Ordinal)];
    }

    /// <summary>Returns the name of a part. A nested type belongs to the mechanism of the type around it.</summary>
    private static string GetName(Type part) => part.DeclaringType is { } outer
        ? GetName(outer)
        : DisplayNames.FromIdentifier(part.Name.Split('`')[0]);
}
