using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The guide to adding a component shows real code and a campaign that runs.</summary>
public partial class AddingAComponentTests
{
    private const string Page = "docs/how-to/adding-a-component.md";

    [Fact]
    public void The_listing_is_part_of_the_file_that_it_names()
    {
        var listing = Assert.Single(Listing().Matches(Repository.Read(Page)));
        Assert.Contains(listing.Groups[2].Value, Repository.Read(listing.Groups[1].Value), StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_model_file_and_its_test_file_refer_to_the_component() => Assert.Equal(
        [
            "src/ScenarioGrid.Models/Bridges/LiquidityNetworkBridge.cs",
            "tests/ScenarioGrid.Models.Tests/Bridges/LiquidityNetworkBridgeTests.cs",
        ],
        Repository.Sources().Where(f => Repository.Read(f).Contains("LiquidityNetworkBridge", StringComparison.Ordinal)
            && !f.EndsWith($"{nameof(AddingAComponentTests)}.cs", StringComparison.Ordinal)));

    [Fact]
    [Trait("Length", "Long")]
    public void The_campaign_of_the_guide_runs()
    {
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read(Yaml(), BuiltInComponents.Catalog, problems, Page);
        Assert.True(campaign is not null, string.Join('\n', problems.Sorted()));
        var plan = new ScenarioPlan(campaign! with { Paths = 64 });
        var results = CellRunner.Run(plan);
        Assert.All(results, r => Assert.Null(r.Error));
        var frontier = Frontier.Compute(plan.Campaign, plan.Cells, results);
        Assert.Equal(plan.Cells.Count, frontier.Cells.Count);
        Assert.InRange(frontier.IsOnFrontier.Count(kept => kept), 2, frontier.Cells.Count - 1);
    }

    private static string Yaml() => Campaign().Match(Repository.Read(Page)).Groups[1].Value;

    [GeneratedRegex(@"^```yaml\n(.*?)^```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Campaign();

    /// <summary>Matches the path of a file and the listing that follows it.</summary>
    [GeneratedRegex(@"^`([\w./]+\.cs)`.*?^```csharp\n(.*?)^```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Listing();
}
