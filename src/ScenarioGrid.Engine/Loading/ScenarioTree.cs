using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>A campaign's tree while it is edited before binding. Invalid parts read as missing.</summary>
internal sealed class ScenarioTree(SpecMap root, ComponentCatalog catalog)
{
    public const string InstancePrefix = "scenario.instances.";

    public SpecMap Root { get; private set; } = CampaignOverrides.Copy(root, []);

    public IEnumerable<string> Instances =>
        (IncludedFiles.FindInstances(Root)?.Entries ?? []).Select(entry => entry.Key);

    /// <summary>Returns the values of a map or the items of a list.</summary>
    public static IEnumerable<SpecNode> GetChildren(SpecNode? node) =>
        (node as SpecMap)?.Entries.Select(entry => entry.Value) ?? (node as SpecList)?.Items ?? [];

    /// <summary>Returns all nodes below a node, in the order of the file.</summary>
    public static IEnumerable<SpecNode> Descend(SpecNode? node) =>
        GetChildren(node).SelectMany(child => Descend(child).Prepend(child));

    /// <summary>Returns the node with a name such as "lending" or "lending.oracles.ETH", or null.</summary>
    public SpecNode? Find(string name) => Root.TryGetNested(InstancePrefix + name, out var node) ? node : null;

    public string? GetText(string name) => (Find(name) as SpecScalar)?.Text;

    public ComponentKind? GetKind(string instance) =>
        catalog.Components.GetValueOrDefault(GetText($"{instance}.kind") ?? "");

    /// <summary>Returns the written or the default value of a parameter, or null if it has none.</summary>
    public double? GetValue(string instance, string name)
    {
        if (GetKind(instance)?.Parameters.FirstOrDefault(known => known.Name == name) is not { } parameter)
        {
            return null;
        }

        var node = Find($"{instance}.{name}");
        var value = node is null ? parameter.Default : new ValueReader(new DiagnosticBag()).Read(node, parameter);
        return value <= parameter.High ? value : null;
    }

    /// <summary>Sets the value at a path from the root.</summary>
    public void Set(string path, string text) =>
        Set(path, new SpecScalar(null, "", Root.File, Root.Line, Root.Column, text, isPlain: true, textColumn: 0));

    /// <inheritdoc cref="Set(string, string)"/>
    public void Set(string path, SpecNode value) => Root = CampaignOverrides.Copy(Root, new() { [path] = value });

    /// <summary>Removes the map entries at some paths from the root.</summary>
    public void Remove(params IEnumerable<string> paths) => Root = Root.Without([.. paths]);
}
