using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The reference has valid examples, and its committed pages are up to date.</summary>
[Trait("Covers", "EveryKind")]
public class KindReferenceTests
{
    private const string Folder = "docs/reference/kinds";

    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;
    private static readonly Glossary Glossary = new(Catalog);

    private static IEnumerable<ComponentKind> Kinds => Catalog.Components.Values.Concat(Catalog.Shocks.Values);

    [Fact]
    public void Every_example_binds_without_warnings() => Violations.AssertNone(Kinds.SelectMany(kind =>
    {
        var example = Glossary.Find(kind.Name)!.Example!;
        Assert.Matches($"(kind|shock|attack): {kind.Name},", example);
        var horizon = kind.ReadsSeries ? "12h" : "14d";
        var text = $"version: 1\ncampaign: example\nseed: 1\npaths: 8\nscenario:\n  horizon: {horizon}\n  "
            + example.ReplaceLineEndings("\n  ");
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, Catalog, problems, kind.Name);
        return problems.Sorted().Concat(problems.Warnings).Select(problem => problem.ToString());
    }));

    [Fact]
    public void Every_kind_names_at_most_ten_main_parameters_and_measures_that_exist() => Assert.All(Kinds, kind =>
    {
        var overview = Glossary.Find(kind.Name)!.Overview!;
        var parameters = overview.Parameters.Rows.Select(row => row[0].Text);
        Assert.Equal(kind.Type.GetCustomAttribute<MainParametersAttribute>()?.Names ?? [], parameters);
        Assert.Equal(kind.Type.GetCustomAttribute<MainMeasuresAttribute>()?.Names ?? [], overview.Measures);
    });

    [Fact]
    public void Every_concept_protocol_and_key_has_a_page()
    {
        var terms = Regex.Matches(Repository.Read("docs/glossary.md"), @"(?m)^- \*\*([^*(.]+)")
            .Select(match => match.Groups[1].Value.Trim());
        using var schema = JsonDocument.Parse(Repository.Read("examples/scenariogrid.schema.json"));
        var keys = schema.RootElement.GetProperty("properties").EnumerateObject().Select(key => key.Name);
        var names = terms.Concat(keys).Concat(Catalog.Protocols.Select(protocol => protocol.Name));
        Violations.AssertNone(names.Where(name => Glossary.Find(name) is null));
    }

    [Fact]
    public void The_committed_pages_are_up_to_date()
    {
        var pages = MarkdownPages.RenderAll(Catalog).ToDictionary(page => $"{Folder}/{page.Key}", page => page.Value);
        var stale = pages.Keys.Where(file => !Repository.Exists(file) || Repository.Read(file) != pages[file]);
        Violations.AssertNone(stale.Select(file => $"{file} is stale; run: ./scenariogrid explain --pages {Folder}"));
        Violations.AssertNone(Repository.Files(Folder, ".md").Except(pages.Keys).Select(file => $"delete {file}"));
    }
}
