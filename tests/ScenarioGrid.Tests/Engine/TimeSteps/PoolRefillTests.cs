using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.TimeSteps;

/// <summary>Liquidations into a pool on uniform grids, where no short ticks surround the shock.</summary>
public class PoolRefillTests
{
    [Theory]
    [InlineData("1m")]
    [InlineData("5m")]
    public void A_pool_that_recovers_in_one_block_leaves_no_bad_debt_at_any_tick(string tick)
    {
        var expected = Run("12s", "0s")("vaults.liquidated");
        var mean = Run(tick, "0s");

        Assert.Equal(0, mean("vaults.badDebt"));
        Assert.Equal(expected, mean("vaults.liquidated"), 0.05 * expected);
    }

    [Fact]
    public void A_slow_pool_causes_the_same_bad_debt_in_ticks_of_one_minute_as_in_blocks()
    {
        var expected = Run("12s", "15m")("vaults.badDebt");

        Assert.True(expected > 1e6, $"{expected}");
        Assert.Equal(expected, Run("1m", "15m")("vaults.badDebt"), 0.1 * expected);
    }

    /// <summary>The pool is the bottleneck, so 1 % more sales would lower the bad debt by 3 %.</summary>
    [Fact]
    public void A_pool_with_the_default_refill_takes_as_much_in_ticks_of_one_minute_as_in_blocks()
    {
        var expected = Run("12s", "1m")("vaults.liquidated");

        Assert.Equal(expected, Run("1m", "1m")("vaults.liquidated"), 0.01 * expected);
    }

    private static Func<string, double> Run(string tick, string refillTime)
    {
        var path = Path.Combine(Corpus.Root, "tests", "ScenarioGrid.Tests", "Engine", "TimeSteps", "pool-refill.yaml");
        string[] settings = [$"scenario.tick={tick}", $"scenario.stressTick={tick}", $"pool.refillTime={refillTime}"];
        return CampaignRun.Means(CampaignLoader.Load(path, BuiltInComponents.Catalog, settings));
    }
}
