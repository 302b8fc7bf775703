using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Campaigns;

public class CellGridTests
{
    private const string Text = """
        version: 1
        campaign: few
        paths: 8
        scenario:
          horizon: 1d
          tick: 1h
          instances: {bridge: {kind: multisig-bridge, limit: both,
            dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}}
        sweep: {bridge.threshold: [7, 8, 9, 10], bridge.signers: [15, 17, 19], ONLY}
        presets: {large: {bridge.signers: 21}, known: {bridge.threshold: 9, bridge.signers: 17}}
        current: {bridge.threshold: 10, bridge.signers: 19}
        """;

    [Fact]
    public void Only_the_listed_cells_are_run_and_they_keep_their_settings()
    {
        var full = TestCampaigns.Parse(Text.Replace(", ONLY", "", StringComparison.Ordinal));
        var subset = TestCampaigns.Parse(Text.Replace("ONLY", "only: [0, 7, 11, 12]", StringComparison.Ordinal));
        var fullGrid = new CellGrid(full.Sweep, full.Seed);
        var subsetGrid = new CellGrid(subset.Sweep, subset.Seed);

        // The sweep has 4 * 3 cells, and the preset "large" adds cell 12.
        Assert.Equal((13, 12, 4, 3), (fullGrid.Count, fullGrid.SweptCount, subsetGrid.Count, subsetGrid.SweptCount));
        Assert.Equal(
            new long[] { 0, 7, 11, 12 }.Select(fullGrid.Settings),
            Enumerable.Range(0, 4).Select(c => subsetGrid.Settings(c)));
        Assert.Equal(["preset known", "current", "preset large"], new long[] { 1, 2, 3 }.Select(subset.GetCellName));
        Assert.False(subsetGrid.IsFullGrid);
    }

    [Theory]
    [InlineData("[3, 1]", "ORDER")]
    [InlineData("[]", "ORDER")]
    [InlineData("[13]", "INT_RANGE")]
    public void Cells_out_of_order_or_beyond_the_sweep_are_rejected(string only, string code)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(
            Text.Replace("ONLY", $"only: {only}", StringComparison.Ordinal), BuiltInComponents.Catalog, problems);

        Assert.Contains(problems.Sorted(), p => p.Code == code);
    }
}
