using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Yaml;

/// <summary>Test helpers that parse YAML text and inspect the resulting tree.</summary>
internal static class TestYaml
{
    public static (SpecNode? Root, string Problems) Read(string text) => Read(Encoding.UTF8.GetBytes(text));

    public static (SpecNode? Root, string Problems) Read(byte[] bytes)
    {
        var problems = new DiagnosticBag();
        var root = SpecReader.Read("f", bytes, problems);
        return (root, problems.ToString());
    }

    /// <summary>Formats a tree as one line of JSON-like text, with scalars in quotes.</summary>
    public static string Show(SpecNode? node) => node switch
    {
        SpecScalar scalar => $"'{scalar.Text}'",
        SpecList list => $"[{string.Join(", ", list.Items.Select(Show))}]",
        SpecMap map => $"{{{string.Join(", ", map.Entries.Select(e => $"{e.Key}: {Show(e.Value)}"))}}}",
        _ => "none",
    };

    public static IEnumerable<SpecNode> All(SpecNode? node) => node switch
    {
        null => [],
        SpecList list => list.Items.SelectMany(All).Prepend(list),
        SpecMap map => map.Entries.SelectMany(e => All(e.Value)).Prepend(map),
        _ => [node],
    };
}
