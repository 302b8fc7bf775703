using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The search for <c>table:HASH</c> values in a campaign. Each refers to a <see cref="Table"/> of input data that must
/// be sent with the campaign.
/// </summary>
public static class TableReferences
{
    /// <summary>
    /// Returns the distinct hashes that a campaign's text refers to, or none if the text is malformed.
    /// </summary>
    public static IReadOnlyList<string> Find(string campaignText)
    {
        if (!campaignText.Contains(Table.ReferencePrefix, StringComparison.Ordinal))
        {
            return [];
        }

        var root = SpecReader.Read("campaign", Encoding.UTF8.GetBytes(campaignText), new DiagnosticBag());
        return root is null ? [] : Find(root);
    }

    /// <summary>Returns the distinct hashes that a campaign's tree refers to.</summary>
    public static IReadOnlyList<string> Find(SpecNode root) => [.. Walk(root).Distinct()];

    private static IEnumerable<string> Walk(SpecNode node) => node switch
    {
        SpecMap map => map.Entries.SelectMany(entry => Walk(entry.Value)),
        SpecList list => list.Items.SelectMany(Walk),
        SpecScalar scalar when Table.ParseReference(scalar.Text) is { } hash => [hash],
        _ => [],
    };
}
