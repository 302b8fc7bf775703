using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class PathTrackTests
{
    [Fact]
    public void A_flow_and_its_running_sum_have_the_same_growth_interval()
    {
        double[] flow = [0, 0, 1, 50, 48, 1, 0, 0];
        var sum = 0.0;
        Assert.Equal(new(100, 3, 5), CreateTrack(flow, isFlow: true).FindGrowth());
        Assert.Equal(new(100, 3, 5), CreateTrack([.. flow.Select(f => sum += f)]).FindGrowth());
        Assert.Equal(new(-100, 3, 5), CreateTrack([.. flow.Select(f => -f)], isFlow: true).FindGrowth());
    }

    [Fact]
    public void Sampling_accumulates_a_flow_and_returns_a_level_unchanged()
    {
        Assert.Equal([1, 3, 10], CreateTrack([1, 2, 3, 4], isFlow: true).GetValuesAfter([0, 1, 3]));
        Assert.Equal([1, 2, 4], CreateTrack([1, 2, 3, 4]).GetValuesAfter([0, 1, 3]));
    }

    [Fact]
    public void An_amount_in_a_single_tick_has_an_interval_of_one_tick() =>
        Assert.Equal(new(7, 2, 3), CreateTrack([0, 0, 7, 0], isFlow: true).FindGrowth());

    [Fact]
    public void NaN_values_are_ignored()
    {
        Assert.Equal(new(7, 1, 2), CreateTrack([0, 7, double.NaN], isFlow: true).FindGrowth());
        Assert.Equal(new(7, 1, 2), CreateTrack([double.NaN, 7, double.NaN]).FindGrowth());
    }

    [Fact]
    public void Separate_intervals_are_found_including_one_that_reaches_the_end() =>
        Assert.Equal([(1, 3), (4, 5)], CreateTrack([1, 0, 0, 1, 0]).FindIntervals(v => v < 1));

    [Fact]
    public void The_largest_move_is_that_with_the_largest_ratio()
    {
        Assert.Equal(new(120, 60, 2, 4), CreateTrack([100, 120, 90, 60, 100]).FindLargestMove());
        Assert.Equal(new(50, 110, 3, 4), CreateTrack([100, 90, 50, 110]).FindLargestMove());
    }

    [Fact]
    public void Intervals_and_durations_are_in_seconds_on_an_uneven_grid()
    {
        // The ticks start at 0, 60, 80, 100 and 120 seconds.
        var grid = TimeGrid.Create(60, 3, 20, (start, end) => start < 120 && end > 60 ? 20 : 60);
        var track = CreateTrack([1, 0, 1, 0, 1], grid: grid);

        Assert.Equal([(0, 60), (80, 100), (120, 180)], track.FindIntervals(v => v > 0));
        Assert.Equal(new(140, 0, 180), track.GetTimeWhere(v => v > 0).FindGrowth());
        Assert.Equal(new(7, 80, 120), CreateTrack([0, 0, 3, 4, 0], isFlow: true, grid).FindGrowth());
        Assert.Equal(new(100, 50, 80, 120), CreateTrack([100, 100, 70, 50, 60], grid: grid).FindLargestMove());
    }

    [Fact]
    public void A_long_path_is_downsampled()
    {
        const int ticks = 2 * PathTrack.MaxPoints + 1;
        var track = new PathTrack(TimeGrid.Uniform(1, ticks), isFlow: true);
        for (var tick = 0; tick < ticks; tick++)
        {
            track.Add(tick is >= 3000 and < 6000 ? 1 : 0);
        }

        var (amount, from, until) = track.FindGrowth();
        Assert.Equal(3000, amount);
        Assert.InRange(from, 3147, 3150);
        Assert.InRange(until, 5850, 5853);
    }

    private static PathTrack CreateTrack(double[] values, bool isFlow = false, TimeGrid? grid = null)
    {
        var track = new PathTrack(grid ?? TimeGrid.Uniform(1, values.Length), isFlow);
        Array.ForEach(values, track.Add);
        return track;
    }
}
