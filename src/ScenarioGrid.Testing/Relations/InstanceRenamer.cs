using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using YamlDotNet.RepresentationModel;

namespace ScenarioGrid.Testing.Relations;

/// <summary>The renaming of all instances of a campaign.</summary>
internal sealed partial class InstanceRenamer(IReadOnlySet<string> instances, IReadOnlySet<string> literalKeys)
{
    /// <summary>The start of the new names. It resembles a major asset, whose defaults are milder.</summary>
    private const string Prefix = "ether-";

    /// <summary>The keys, other than parameters, whose values never refer to an instance.</summary>
    private static readonly string[] ReservedKeys = ["kind", "shock", "attack", "crisis", "name", "after", "fixed"];

    /// <summary>A name or a group of names that does not follow a dot.</summary>
    [GeneratedRegex(@"(?<![\w.*-])[A-Za-z][\w*-]*")]
    private static partial Regex LeadingName { get; }

    /// <summary>Returns the campaign with a prefix before the name of every instance.</summary>
    public static Campaign Rename(Campaign campaign)
    {
        var document = new CampaignDocument(campaign);
        var names = document.Instances.Children.Keys.Select(key => key.ToString()).ToHashSet();
        var kinds = campaign.Instances.Select(instance => instance.Kind).Concat(campaign.Shocks.Select(s => s.Kind));
        var slots = kinds.SelectMany(kind => kind.Slots, (_, slot) => slot.Name);
        var parameters = kinds.SelectMany(kind => kind.Parameters, (_, parameter) => parameter.Name);
        var renamer = new InstanceRenamer(names, parameters.Except(slots).Concat(ReservedKeys).ToHashSet());

        renamer.RenameReferences(document.Root);
        renamer.RenameKeys(document.Instances);
        renamer.RenameKeys(document.GetSection("assumptions"));
        return document.Load();
    }

    private void RenameReferences(YamlNode node)
    {
        if (node is YamlScalarNode scalar)
        {
            scalar.Value = AddPrefixes(scalar.ToString());
        }

        IEnumerable<YamlNode> children = node switch
        {
            YamlMappingNode map => map.Where(MayReferToInstance).Select(entry => entry.Value),
            YamlSequenceNode list => list,
            _ => [],
        };
        foreach (var child in children)
        {
            RenameReferences(child);
        }
    }

    private bool MayReferToInstance(KeyValuePair<YamlNode, YamlNode> entry) =>
        entry.Value is YamlMappingNode || !literalKeys.Contains(entry.Key.ToString());

    private void RenameKeys(YamlMappingNode map)
    {
        var entries = map.ToList();
        map.Children.Clear();
        foreach (var (key, value) in entries)
        {
            map.Add(AddPrefixes(key.ToString()), value);
        }
    }

    private string AddPrefixes(string text) => LeadingName.Replace(text, match =>
    {
        var isGroup = match.Value.Contains('*', StringComparison.Ordinal);
        return isGroup || instances.Contains(match.Value) ? Prefix + match.Value : match.Value;
    });
}
