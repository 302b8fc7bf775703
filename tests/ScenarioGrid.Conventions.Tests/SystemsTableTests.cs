using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>
/// Every file, kind and measure that docs/systems.md names exists. That page lists the thirty topics of DeFi risk that
/// the product covers, and calls them systems.
/// </summary>
public partial class SystemsTableTests
{
    private const string Page = "docs/systems.md";

    [Fact]
    public void All_thirty_systems_are_listed() =>
        Assert.Equal(Enumerable.Range(1, 30).Select(i => $"{i}"), Rows().Select(r => r[0]));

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
        var kinds = Rows().SelectMany(r => Quoted().Matches(r[2])).Select(m => m.Groups[1].Value)
            .Where(name => !known.Contains(name) && !name.StartsWith("models/", StringComparison.Ordinal));
        var measures = catalog.Components.Values.SelectMany(k => k.Ports.Where(p => p.Aggregation != Aggregation.None)
            .Select(p => p.Name)).ToHashSet(StringComparer.Ordinal);
        var unknown = Rows().SelectMany(r => Quoted().Matches(r[3])).Select(m => m.Groups[1].Value)
            .Where(m => !measures.Contains(m) && !keys.Contains(m) && m != "totalCost");
        Violations.AssertNone(kinds.Concat(unknown));
    }

    [Fact]
    public void A_system_without_components_is_marked_as_planned() =>
        Assert.All(Rows(), r => Assert.Equal(Quoted().IsMatch(r[2]) ? "built" : "planned", r[6].Split(':')[0]));

    private static IEnumerable<string[]> Rows() => Repository.Lines(Page)
        .Where(l => RowStart().IsMatch(l)).Select(l => l.Trim('|').Split('|').Select(c => c.Trim()).ToArray());

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"^\| *\d+ *\|")]
    private static partial Regex RowStart();
}
