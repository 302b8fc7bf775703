using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>
/// Every file, kind and measure that docs/systems.md names exists. That page lists the thirty topics of DeFi risk that
/// the product covers, and calls them systems.
/// </summary>
[Trait("Covers", "EveryKind")]
public partial class SystemsTableTests
{
    private const string Page = "docs/systems.md";
    private const string KindsField = "Kinds, keys or commands";

    [Fact]
    public void All_thirty_systems_are_listed() =>
        Assert.Equal(Enumerable.Range(1, 30).Select(i => $"{i}"), ReadSections().Select(s => s.Split('.')[0]));

    [Fact]
    public void Every_file_exists()
    {
        var missing = Repository.Lines(Page).SelectMany(l => Quoted().Matches(l)).Select(m => m.Groups[1].Value)
            .Where(q => q.Contains('/', StringComparison.Ordinal) && !Repository.Exists(q));
        Violations.AssertNone(missing);
    }

    [Fact]
    public void Every_kind_and_measure_exists()
    {
        var catalog = BuiltInComponents.Catalog;
        using var schema = System.Text.Json.JsonDocument.Parse(Repository.Read("examples/scenariogrid.schema.json"));
        string[] keys = [.. schema.RootElement.GetProperty("properties").EnumerateObject().Select(p => p.Name)];
        HashSet<string> known = [.. catalog.Components.Keys, .. catalog.Shocks.Keys, .. keys, "model-check"];
        var kinds = FindNames(KindsField)
            .Where(name => !known.Contains(name) && !name.StartsWith("examples/", StringComparison.Ordinal));
        var measures = catalog.Components.Values.SelectMany(k => k.Ports.Where(p => p.Aggregation != Aggregation.None)
            .Select(p => p.Name)).ToHashSet(StringComparer.Ordinal);
        var unknown = FindNames("Measures")
            .Where(m => !measures.Contains(m) && !keys.Contains(m) && m != "totalCost");
        Violations.AssertNone(kinds.Concat(unknown));
    }

    [Fact]
    public void A_system_without_components_is_marked_as_planned() =>
        Assert.All(ReadSections(), section => Assert.Equal(
            Quoted().IsMatch(GetField(section, KindsField)) ? "built" : "planned",
            GetField(section, "Status").Split(':')[0]));

    [Fact]
    public void Every_system_has_an_example_that_exists() => Assert.All(ReadSections(), section =>
    {
        var examples = LinkFromRoot().Matches(GetField(section, "Examples")).Select(m => m.Groups[1].Value).ToList();
        Assert.NotEmpty(examples);
        Violations.AssertNone(examples.Where(example => !Repository.Exists(example)));
    });

    private static string[] ReadSections() => Repository.Read(Page).Split("\n## ")[1..];

    /// <summary>Returns the text of a labelled list item, or an empty string if the section has none.</summary>
    private static string GetField(string section, string label) =>
        section.Split($"- **{label}:**") is [_, var rest] ? rest.Split('\n')[0].Trim() : "";

    private static List<string> FindNames(string label)
    {
        var names = ReadSections().SelectMany(section => Quoted().Matches(GetField(section, label)))
            .Select(m => m.Groups[1].Value).ToList();
        Assert.NotEmpty(names);
        return names;
    }

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\]\(\.\./([^)]+)\)")]
    private static partial Regex LinkFromRoot();
}
