using System.Numerics;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// Tests of Uniswap's price accumulator. A tick here is its price step of 0.01 %, not a time step.
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/oracles.txt.
/// </summary>
public class TickAccumulatorTests
{
    [Fact]
    public void Current_and_past_observations_match_the_published_vector()
    {
        var oracle = new TickAccumulator(time: 5, tick: 2, liquidity: 4);
        var (now, nowPerLiquidity) = oracle.Observe(time: 8, secondsAgo: 0);
        var (before, beforePerLiquidity) = oracle.Observe(time: 8, secondsAgo: 1);
        ReferenceCases.Check("T5", now, before, (double)nowPerLiquidity, (double)beforePerLiquidity);
        Assert.Equal(BigInteger.Parse("255211775190703847597530955573826158592", null), nowPerLiquidity);
        Assert.Equal(BigInteger.Parse("170141183460469231731687303715884105728", null), beforePerLiquidity);
    }

    [Fact]
    public void Interpolation_between_two_observations_equals_the_published_vector()
    {
        var oracle = new TickAccumulator(time: 5, tick: -5, liquidity: 5);
        oracle.Grow(2);
        oracle.Update(time: 9, tick: 1, liquidity: 2);
        ReferenceCases.Check(
            "T6", [.. new long[] { 0, 9, 11 }.Select(ago => (double)oracle.Observe(time: 16, ago).Tick)]);
    }

    [Fact]
    public void Several_points_at_once_equal_the_published_vector()
    {
        var oracle = new TickAccumulator(time: 5, tick: 2, (UInt128)1 << 15);
        oracle.Grow(4);
        oracle.Update(time: 18, tick: 6, 1 << 12);
        var seen = new long[] { 0, 3, 8, 13, 15, 18 }.Select(ago => (double)oracle.Observe(time: 23, ago).Tick);
        ReferenceCases.Check("T7", [.. seen]);
    }

    [Fact]
    public void The_mean_tick_is_rounded_down()
    {
        ReferenceCases.Check("T8", TickAccumulator.MeanTick(-10, -12, 4), TickAccumulator.MeanTick(12, 12, 3));
        Assert.Equal(-3, TickAccumulator.MeanTick(0, -12, 4));
    }

    [Fact]
    public void A_full_buffer_overwrites_its_oldest_observation()
    {
        var oracle = new TickAccumulator(time: 0, tick: 1, liquidity: 1);
        oracle.Grow(3);
        for (var time = 10; time <= 50; time += 10)
        {
            oracle.Update(time, time, liquidity: 1);
        }

        Assert.Equal(oracle.Observe(time: 50, secondsAgo: 0).Tick - 400, oracle.Observe(time: 50, secondsAgo: 10).Tick);
        Assert.Throws<InvalidOperationException>(() => oracle.Observe(time: 50, secondsAgo: 21));
    }

    [Fact]
    public void Interpolated_observations_equal_the_sum_of_ticks_per_second() =>
        Gen.Int[-100_000, 100_000].Array[2, 20].Sample(ticks =>
        {
            var oracle = new TickAccumulator(time: 0, ticks[0], liquidity: 1);
            oracle.Grow(100);
            var sums = new List<long> { 0 };
            for (var second = 1; second <= 7 * ticks.Length; second++)
            {
                sums.Add(sums[^1] + ticks[(second - 1) / 7]);
                if (second % 7 == 0 && second / 7 < ticks.Length)
                {
                    oracle.Update(second, ticks[second / 7], liquidity: 1);
                }
            }

            Assert.All(Enumerable.Range(0, sums.Count), ago =>
                Assert.Equal(sums[sums.Count - 1 - ago], oracle.Observe(sums.Count - 1, ago).Tick));
        }, iter: 50);
}
