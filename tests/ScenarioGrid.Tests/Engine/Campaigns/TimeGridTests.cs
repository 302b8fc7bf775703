using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Engine.Campaigns;

public class TimeGridTests
{
    [Theory]
    [InlineData(0.4)]
    [InlineData(600)]
    public void A_uniform_grid_has_the_ticks_of_a_constant_step(double tick)
    {
        var expected = Enumerable.Range(0, 50).Select(index => TickTime.Uniform(index, 50, tick));
        Assert.Equal(expected, GetTicks(TimeGrid.Uniform(tick, 50)));
    }

    [Fact]
    public void Ticks_are_split_only_as_far_as_a_window_needs()
    {
        var grid = WithWindow(baseTick: 1800, finestTick: 12, from: 1800, to: 1824);
        double[] expected = [1800, 12, 12, 12, 12, 12, 60, 60, 60, 60, 300, 300, 900, 1800, 1800];
        Assert.Equal(expected, GetTicks(grid).Select(tick => tick.Seconds));
        Assert.Equal(12, grid.ShortestTick);
        Assert.Equal(1800, grid.LongestTick);
    }

    [Theory]
    [InlineData(3600, 12)]
    [InlineData(30, 12)]
    [InlineData(7, 0.4)]
    [InlineData(1, 12)]
    public void Ticks_follow_each_other_without_a_gap_and_have_distinct_counters(double baseTick, double finestTick)
    {
        var grid = WithWindow(baseTick, finestTick, from: 1.3 * baseTick, to: 2.1 * baseTick);
        var ticks = GetTicks(grid);
        foreach (var (before, after) in ticks.Zip(ticks.Skip(1)))
        {
            Assert.Equal(before.End, after.Start);
            Assert.Equal(before.Start, after.PreviousStart);
            Assert.Equal(before.Seconds, after.PreviousSeconds);
            Assert.Equal(before.NextSeconds, after.Seconds);
        }

        Assert.Equal(4 * baseTick, ticks[^1].End);
        Assert.Equal(grid.Horizon, grid.GetStart(grid.Count));
        Assert.Equal(grid.Horizon, ticks.Sum(tick => tick.Seconds), 1e-9);
        Assert.Distinct(ticks.Select(tick => tick.RandomCounter));
        Assert.All(ticks, tick => Assert.Equal(tick.Index, grid.IndexAt(tick.Start)));
    }

    [Fact]
    public void Splitting_a_tick_leaves_the_random_numbers_of_other_ticks_unchanged()
    {
        var grid = WithWindow(baseTick: 1800, finestTick: 12, from: 1800, to: 1824);
        Assert.Equal(TimeGrid.Uniform(1800, 4)[3].RandomCounter, grid[grid.Count - 1].RandomCounter);
    }

    [Theory]
    [InlineData(1800, 60, 12)]
    [InlineData(1800, 12, 100)]
    [InlineData(7, 1, 0.3)]
    public void A_refined_grid_keeps_every_boundary(double baseTick, double finestTick, double longestTick)
    {
        var grid = WithWindow(baseTick, finestTick, from: 1.3 * baseTick, to: 2.1 * baseTick);
        var refined = grid.Refine(longestTick);
        Assert.InRange(refined.LongestTick, longestTick / 5, longestTick);
        Assert.Subset(GetEnds(refined), GetEnds(grid));
        Assert.Equal(grid.Horizon, GetEnds(refined).Max());
    }

    private static TimeGrid WithWindow(double baseTick, double finestTick, double from, double to) => TimeGrid.Create(
        baseTick, baseTicks: 4, finestTick, (start, end) => start < to && end > from ? 0 : double.PositiveInfinity);

    private static TickTime[] GetTicks(TimeGrid grid) => [.. Enumerable.Range(0, grid.Count).Select(i => grid[i])];

    private static HashSet<double> GetEnds(TimeGrid grid) => [.. GetTicks(grid).Select(tick => tick.End)];
}
