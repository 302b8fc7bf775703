using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The section of a campaign file that lists each <see cref="Adjustment"/>.</summary>
/// <remarks>It is part of the campaign's text, so it reaches every run folder, cluster and monitor.</remarks>
public static class CampaignAdjustments
{
    internal const string Key = "adjustments";
    internal const string TextKey = "text";
    internal const string MaterialKey = "material";

    /// <summary>Returns a well-formed campaign text without some keys.</summary>
    /// <param name="text">The text.</param>
    /// <param name="paths">The keys, such as "current.bridge.threshold".</param>
    /// <param name="reason">The clause that records the change.</param>
    public static string Remove(string text, IEnumerable<string> paths, string reason)
    {
        var root = (SpecMap)SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), new DiagnosticBag())!;
        root = SharedSettings.Expand(root, new DiagnosticBag())!;
        return Rewrite(text, Record(root.Without([.. paths]), [new Adjustment(reason)]));
    }

    /// <summary>Reads the section, and reports its errors.</summary>
    internal static List<Adjustment> Read(SpecMap root, KeyReader keys)
    {
        List<Adjustment> adjustments = [];
        foreach (var item in keys.OptionalList(root, Key)?.Items ?? [])
        {
            if (keys.As<SpecMap>(item, "an adjustment", "a map") is { } map)
            {
                keys.CheckKnown(map, [TextKey, MaterialKey]);
                adjustments.Add(new Adjustment(keys.Text(map, TextKey)?.Text ?? "", keys.Switch(map, MaterialKey)));
            }
        }

        return adjustments;
    }

    /// <summary>Returns a tree with further adjustments. A malformed section stays, so that reading reports it.
    /// </summary>
    internal static SpecMap Record(SpecMap root, IReadOnlyList<Adjustment> adjustments)
    {
        root.TryGet(Key, out var section);
        if (adjustments.Count == 0 || section is not (null or SpecList))
        {
            return root;
        }

        var list = new SpecList(null, Key, root.File, root.Line, root.Column);
        var earlier = (section as SpecList)?.Items ?? [];
        foreach (var item in earlier.Concat(adjustments.Select(adjustment => ToNode(adjustment, root))))
        {
            list.Append(item);
        }

        return CampaignOverrides.Copy(root, new Dictionary<string, SpecNode> { [Key] = list });
    }

    /// <summary>Formats a changed tree after the leading comments of its text, which name the input files.</summary>
    internal static string Rewrite(string text, SpecMap root)
    {
        var comments = text.Split('\n').TakeWhile(line => line.StartsWith('#')).Select(line => line + "\n");
        return string.Concat(comments) + CampaignOverrides.ToYaml(root);
    }

    private static SpecMap ToNode(Adjustment adjustment, SpecNode place)
    {
        var map = new SpecMap(null, "", place.File, place.Line, place.Column);
        void Add(string key, string text, bool isPlain)
        {
            var value = new SpecScalar(map, key, place.File, place.Line, place.Column, text, isPlain, textColumn: 0);
            map.Append(new SpecEntry(key, place.Line, place.Column, value));
        }

        Add(TextKey, adjustment.Text, isPlain: false);
        if (adjustment.IsMaterial)
        {
            Add(MaterialKey, "true", isPlain: true);
        }

        return map;
    }
}
