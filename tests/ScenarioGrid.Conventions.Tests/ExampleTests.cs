using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The examples are valid campaign files for the current version.</summary>
public class ExampleTests
{
    private const string Modeline = "# yaml-language-server: $schema=";

    private static IEnumerable<string> Campaigns =>
        Repository.Files("examples", ".yaml").Except(Repository.Files("examples/model-checking", ".yaml"));

    [Fact]
    public void Every_example_is_a_valid_campaign()
    {
        var errors = Campaigns.SelectMany(file =>
        {
            var problems = new DiagnosticBag();
            var path = Path.Combine(Repository.Root, file);
            CampaignSource.Open(path, File.ReadAllBytes(path), BuiltInComponents.Catalog, problems)?.Bind([], problems);
            return problems.Sorted().Select(p => p.ToString());
        });
        Violations.AssertNone(errors);
    }

    [Fact]
    public void Every_example_and_template_is_in_an_index()
    {
        var indexes = Repository.Read("examples/README.md") + Repository.Read("docs/reference/templates.md");
        Violations.AssertNone(Campaigns
            .Where(file => !indexes.Contains($"{file["examples/".Length..]})", StringComparison.Ordinal)));
    }

    [Fact]
    public void Every_example_begins_with_its_schema() =>
        Violations.AssertNone(Campaigns
            .Where(f => !Repository.Lines(f)[0].StartsWith(Modeline, StringComparison.Ordinal)));
}
