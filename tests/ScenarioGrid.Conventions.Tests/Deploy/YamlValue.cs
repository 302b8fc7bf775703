using YamlDotNet.RepresentationModel;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>
/// A value in a YAML file. A missing value is represented by an instance with no text, items or entries, so lookups can
/// be chained.
/// </summary>
internal sealed class YamlValue
{
    private readonly YamlNode? _node;

    private YamlValue(YamlNode? node, string location)
    {
        _node = node;
        Location = location;
    }

    /// <summary>The file and key path of the value, for use in messages.</summary>
    public string Location { get; }

    public bool Exists => _node is not null;

    /// <summary>The text of a scalar, or an empty string for any other value.</summary>
    public string Text => (_node as YamlScalarNode)?.Value ?? "";

    public IReadOnlyList<YamlValue> Items => _node is YamlSequenceNode sequence
        ? [.. sequence.Select((n, i) => new YamlValue(n, $"{Location}[{i}]"))] : [];

    public IEnumerable<string> Texts => Items.Select(i => i.Text);

    /// <summary>The entries of a mapping, including those merged in with <c>&lt;&lt;</c>.</summary>
    public IReadOnlyDictionary<string, YamlValue> Entries
    {
        get
        {
            var entries = new Dictionary<string, YamlValue>(StringComparer.Ordinal);
            Collect(_node as YamlMappingNode, entries);
            return entries;
        }
    }

    public IReadOnlyDictionary<string, string> Strings =>
        Entries.ToDictionary(e => e.Key, e => e.Value.Text, StringComparer.Ordinal);

    public YamlValue this[string key] => Entries.GetValueOrDefault(key) ?? new YamlValue(null, $"{Location}.{key}");

    /// <summary>Loads all documents of a YAML file.</summary>
    public static IReadOnlyList<YamlValue> Load(string file)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(Repository.Read(file)));
        return [.. stream.Documents.Select(d => new YamlValue(d.RootNode, file))];
    }

    /// <summary>Returns this value and all its descendants.</summary>
    public IEnumerable<YamlValue> DescendantsAndSelf() =>
        Items.Concat(Entries.Values).SelectMany(c => c.DescendantsAndSelf()).Prepend(this);

    public override string ToString() => Location;

    private void Collect(YamlMappingNode? mapping, Dictionary<string, YamlValue> entries)
    {
        if (mapping is null)
        {
            return;
        }

        foreach (var (key, value) in mapping.Children)
        {
            var name = ((YamlScalarNode)key).Value!;
            if (name != "<<")
            {
                entries[name] = new YamlValue(value, $"{Location}.{name}");
            }
        }

        if (mapping.Children.TryGetValue("<<", out var merged))
        {
            foreach (var (name, value) in new YamlValue(merged, Location).Entries)
            {
                entries.TryAdd(name, value);
            }
        }
    }
}
