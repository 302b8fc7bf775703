using System.Text;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>The three lists have 12 combinations.</summary>
public sealed class DistinctSampleTests
{
    [Theory]
    [InlineData("sobol", 11, "", 11)]
    [InlineData("sobol", 12, "", 12)]
    [InlineData("sobol", 500, "", 12)]
    [InlineData("latin-hypercube", 9, "", 9)]
    [InlineData("latin-hypercube", 500, "", 12)]
    [InlineData("sobol", 50, "bridge.threshold: {from: 9, to: 13, steps: 2}", 50)]
    [InlineData("latin-hypercube", 500, "bridge.threshold: {from: 9, to: 13, steps: 2}", 60)]
    [InlineData("sobol", 500, "bridge.tvl: {from: 100M USD, to: 200M USD, steps: 2}", 500)]
    public void A_sample_has_no_configuration_twice(string design, int points, string axis, int expected)
    {
        foreach (var seed in Enumerable.Range(1, 5))
        {
            var campaign = TestCampaigns.Parse(Write(design, points, axis, seed));

            var cells = List(new CellGrid(campaign.Sweep, campaign.Seed));

            Assert.Equal((expected, expected), (cells.Count, cells.Distinct().Count()));
            Assert.Equal(cells, List(RunColumns.From(campaign).Grid));
        }
    }

    [Fact]
    public void Saltelli_keeps_its_rows() => Assert.Equal(50, TestCampaigns.Parse(Write("saltelli", 50)).Sweep.Cells);

    [Fact]
    public void A_stored_run_keeps_its_repeats()
    {
        var text = Write("sobol", 12);
        var problems = new DiagnosticBag();
        var root = SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), problems)!;
        var catalog = BuiltInComponents.Catalog;

        var stored = RunColumns.From(CampaignFile.BindWithRepeats(root, text, catalog, problems, tables: null)!);

        Assert.Equal((12, 10), (stored.Grid.Count, List(stored.Grid).Distinct().Count()));
    }

    private static List<string> List(CellGrid grid) =>
        [.. Enumerable.Range(0, (int)grid.Count).Select(cell => string.Join(' ', grid.Settings(cell)))];

    private static string Write(string design, int points, string axis = "", int seed = 1) => $$"""
        version: 1
        campaign: sampled
        seed: {{seed}}
        paths: 16
        scenario:
          horizon: 1h
          tick: 1h
          instances:
            bridge: {kind: multisig-bridge, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
        sweep:
          bridge.detectionTime: [10m, 2h, 6h]
          bridge.limit: [none, token-bucket]
          bridge.immutable: [false, true]
          {{axis}}
          sample: {design: {{design}}, points: {{points}}}
        """;
}
