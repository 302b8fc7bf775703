using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The replacement of synonyms, such as <c>lltv</c>, with the usual names of their parameters.</summary>
internal sealed class ParameterSynonyms
{
    private readonly SpecMap _root;

    /// <summary>For each synonym, the usual name of the parameter in each instance that has it.</summary>
    private readonly Dictionary<string, OrderedDictionary<string, string>> _synonyms = [];

    public ParameterSynonyms(SpecMap root, ComponentCatalog catalog)
    {
        _root = root;
        foreach (var entry in IncludedFiles.FindInstances(root)?.Entries ?? [])
        {
            if (entry.Value is SpecMap map && map.TryGet("kind", out var node) && node is SpecScalar name
                && catalog.Components.TryGetValue(name.Text, out var kind))
            {
                AddSynonyms(entry.Key, kind);
            }
        }
    }

    /// <summary>Returns the campaign with the usual names. It is the same object if it uses no synonym.</summary>
    public SpecMap Replace(DiagnosticBag problems) =>
        HasSynonym(_root, "") ? (SpecMap)Copy(_root, null, "", problems) : _root;

    /// <summary>Returns the usual form of a name that ends in "instance.parameter", or else the name itself.</summary>
    public string Resolve(string name)
    {
        if (name.Split('.') is not [.., var owner, var key] || !_synonyms.TryGetValue(key, out var byInstance))
        {
            return name;
        }

        var parameter = NamePattern.IsGroup(owner)
            ? byInstance.FirstOrDefault(entry => NamePattern.Matches(owner, entry.Key)).Value
            : byInstance.GetValueOrDefault(owner);
        return parameter is null ? name : name[..^key.Length] + parameter;
    }

    private void AddSynonyms(string instance, ComponentKind kind)
    {
        foreach (var parameter in kind.Parameters)
        {
            if (parameter.Synonym is { } name)
            {
                _synonyms.TryAdd(name, []);
                _synonyms[name].TryAdd(instance, parameter.Name);
            }
        }
    }

    private string ResolveKey(string parentKey, string key) => Resolve($"{parentKey}.{key}")[(parentKey.Length + 1)..];

    private bool HasSynonym(SpecNode node, string key) => node is SpecMap map
        && map.Entries.Any(entry => ResolveKey(key, entry.Key) != entry.Key || HasSynonym(entry.Value, entry.Key));

    private SpecNode Copy(SpecNode node, SpecNode? parent, string segment, DiagnosticBag problems)
    {
        var copy = node.CopyUnder(parent, segment);
        foreach (var entry in (node as SpecMap)?.Entries ?? [])
        {
            var key = ResolveKey(segment, entry.Key);
            if (key != entry.Key && ((SpecMap)node).TryGet(key, out _))
            {
                problems.Add(entry.Value, "DUPLICATE", $"{entry.Key} is another name for {key}; remove one of them");
                continue;
            }

            ((SpecMap)copy).Append(entry with { Key = key, Value = Copy(entry.Value, copy, key, problems) });
        }

        foreach (var (index, item) in ((node as SpecList)?.Items ?? []).Index())
        {
            ((SpecList)copy).Append(Copy(item, copy, SpecList.Segment(index), problems));
        }

        return copy;
    }
}
