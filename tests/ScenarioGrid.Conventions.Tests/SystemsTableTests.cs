using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>
/// Every kind and example that docs/systems.md names exists. That page lists the thirty topics of DeFi risk that the
/// product covers.
/// </summary>
[Trait("Covers", "EveryKind")]
public partial class SystemsTableTests
{
    private const string Page = "docs/systems.md";

    [Fact]
    public void All_thirty_systems_are_listed() =>
        Assert.Equal(Enumerable.Range(1, 30).Select(i => $"{i}"), ReadColumn("No."));

    [Fact]
    public void Every_system_has_kinds_that_exist()
    {
        var catalog = BuiltInComponents.Catalog;
        using var schema = JsonDocument.Parse(Repository.Read("examples/scenariogrid.schema.json"));
        var keys = schema.RootElement.GetProperty("properties").EnumerateObject().Select(key => key.Name);
        HashSet<string> known = [.. catalog.Components.Keys, .. catalog.Shocks.Keys, .. keys, "model-check"];
        Assert.All(ReadColumn("Kinds, keys or commands"), cell => AssertAllExist(Quoted(), cell, known.Contains));
    }

    [Fact]
    public void Every_system_has_examples_that_exist() =>
        Assert.All(ReadColumn("Examples"), cell => AssertAllExist(LinkFromRoot(), cell, Repository.Exists));

    private static void AssertAllExist(Regex name, string cell, Func<string, bool> exists)
    {
        var names = name.Matches(cell).Select(match => match.Groups[1].Value).ToList();
        Assert.NotEmpty(names);
        Violations.AssertNone(names.Where(found => !exists(found)));
    }

    private static List<string> ReadColumn(string header)
    {
        var rows = Repository.Lines(Page).Where(line => line.StartsWith("| ", StringComparison.Ordinal))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries)).ToList();
        var column = Array.IndexOf(rows[0], header);
        return [.. rows.Skip(1).Select(row => row[column])];
    }

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\]\(\.\./([^)]+)\)")]
    private static partial Regex LinkFromRoot();
}
