using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Tests;

/// <summary>Tests that results are bit-for-bit reproducible, however a campaign is run.</summary>
public sealed class GridReproducibilityTests
{
    private const int BlockPaths = 64;

    private static readonly string Campaign = ReferenceCampaign.Text(paths: 1100, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 24000s", StringComparison.Ordinal)
        .Replace("instances:", "instances:\n    storm: {kind: reference-market}", StringComparison.Ordinal)
        + "\nmeasures:\n  sum: vaults.market.price + storm.price + market.price"
        + "\nsweep:\n  vaults.skipIdle: [true, false]\nuncertainties:\n  market: [storm]\n";

    private static readonly Lazy<string> ExpectedHash = new(() => RunWithoutGrid(BlockPaths));

    [Theory]
    [InlineData(8)]
    [InlineData(256)]
    [InlineData(1024)]
    [InlineData(2048)]
    public void The_block_size_does_not_change_the_results(int blockPaths) =>
        Assert.Equal(ExpectedHash.Value, RunWithoutGrid(blockPaths));

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, 64, false)]
    [InlineData(1, 256, false)]
    [InlineData(1, 1024, false)]
    [InlineData(1, 1024, true)]
    [InlineData(3, 64, false)]
    [InlineData(3, 256, false)]
    [InlineData(3, 1024, false)]
    [InlineData(3, 256, true)]
    [InlineData(3, 1024, true)]
    public async Task Results_do_not_depend_on_the_number_of_silos_or_on_partitioning(
        int silos, int blockPaths, bool isPartitioned)
    {
        await using var cluster = await TestCluster.Start(silos);
        var (status, results) = await cluster.Run(new CampaignSubmission(Campaign, blockPaths, isPartitioned));
        Assert.Equal((CampaignState.Completed, ExpectedHash.Value), (status.State, status.ResultHash));
        Assert.Equal(ExpectedHash.Value, CellResult.Hash(results.OrderBy(r => r.Cell)));
    }

    private static string RunWithoutGrid(int blockPaths)
    {
        var plan = new ScenarioPlan(ReferenceCampaign.Read(Campaign), blockPaths);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0, 1]);
        while (!runner.IsDone)
        {
            runner.Advance(10_000);
        }

        var results = runner.TakeResults();
        Assert.All(results, r => Assert.Null(r.Error));
        return CellResult.Hash(results.OrderBy(r => r.Cell));
    }
}
