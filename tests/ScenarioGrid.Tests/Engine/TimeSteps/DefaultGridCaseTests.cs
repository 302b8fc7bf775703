using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.TimeSteps;

/// <summary>The results that the campaigns in this folder state in their first lines, on the default grid.</summary>
public class DefaultGridCaseTests
{
    [Theory]
    [InlineData("1m")]
    [InlineData("1h")]
    public void A_halt_and_a_crash_between_two_ticks_happen_in_full(string tick)
    {
        var mean = Run("shock-between-ticks", tick);

        Assert.Equal(2400, mean("ethereum.downtime"), 1e-6);
        Assert.Equal(0.3, mean("eth.drawdown"), 1e-6);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("feed-latency", "feed.lag", "1m", "10m", 0.2)]
    [InlineData("keepers-between-blocks", "perps.badDebt", "1s", "3s", 0.1)]
    [InlineData("pool-refill", "vaults.liquidated", "1m", "5m", 0.05)]
    [InlineData("pool-refill", "vaults.badDebt", "1m", "5m", 0)]
    [InlineData("stale-quote", "vaults.badDebt", "5m", "30m", 0.1)]
    public void A_result_agrees_with_that_at_one_block(
        string name, string measure, string firstTick, string secondTick, double tolerance)
    {
        var expected = Run(name, "12s")(measure);

        Assert.Equal(expected, Run(name, firstTick)(measure), tolerance * expected + 1e-6);
        Assert.Equal(expected, Run(name, secondTick)(measure), tolerance * expected + 1e-6);
    }

    private static Func<string, double> Run(string name, string tick)
    {
        var path = Path.Combine(Corpus.Root, "tests", "ScenarioGrid.Tests", "Engine", "TimeSteps", name + ".yaml");
        var campaign = CampaignLoader.Load(path, BuiltInComponents.Catalog, [$"scenario.tick={tick}"]);
        return CampaignRun.Means(campaign);
    }
}
