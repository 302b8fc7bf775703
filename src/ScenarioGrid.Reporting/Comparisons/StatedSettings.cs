using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>Every value in the text of a stored campaign, whatever its key. A table appears as its hash.</summary>
internal static class StatedSettings
{
    /// <summary>The keys that name an entry of the stress schedule, in the order of their precedence.</summary>
    private static readonly string[] NameKeys = ["name", "shock", "attack", "crisis"];

    /// <summary>Lists the values, apart from the name and the description. The scenario has its short names.</summary>
    public static RunSettings Read(string campaign)
    {
        var root = SpecReader.Read("campaign", Encoding.UTF8.GetBytes(campaign), new DiagnosticBag()) as SpecMap;
        var sections = (root?.Entries ?? []).Where(entry => entry.Key is not ("campaign" or "description"))
            .ToLookup(entry => entry.Key is "seed" or "paths" or "scenario");
        return new RunSettings(Collect(sections[true]), Collect(sections[false]));
    }

    private static Dictionary<string, string> Collect(IEnumerable<SpecEntry> sections) => sections
        .SelectMany(section => List(section.Key, section.Value))
        .GroupBy(value => value.Name, value => value.Text)
        .ToDictionary(values => values.Key, values => string.Join(", ", values));

    private static IEnumerable<(string Name, string Text)> List(string name, SpecNode node) => (node.Path, node) switch
    {
        ("scenario" or "scenario.instances", SpecMap map) => map.Entries.SelectMany(e => List(e.Key, e.Value)),
        ("scenario.stress", SpecList list) => list.Items.SelectMany(item => List(GetName(item), item)),
        ("limits", SpecList list) => list.Items.OfType<SpecScalar>().Select(limit => SplitLimit(limit.Text)),
        (_, SpecMap { Entries.Count: > 0 } map) => map.Entries.SelectMany(e => List($"{name}.{e.Key}", e.Value)),
        (_, SpecList { Items.Count: > 0 } list) =>
            list.Items.SelectMany((item, index) => List(item is SpecScalar ? name : $"{name}[{index}]", item)),
        (_, SpecScalar scalar) => [(name, scalar.Text)],
        _ => [(name, "empty")],
    };

    private static string GetName(SpecNode stress)
    {
        string? Find(string key) =>
            stress is SpecMap map && map.TryGet(key, out var value) ? (value as SpecScalar)?.Text : null;
        return NameKeys.Select(Find).OfType<string>().FirstOrDefault(stress.Path);
    }

    private static (string Name, string Text) SplitLimit(string limit)
    {
        var sign = Math.Max(0, limit.AsSpan().IndexOfAny('<', '>'));
        return ($"limit on {limit[..sign].Trim()}", limit[sign..]);
    }
}
