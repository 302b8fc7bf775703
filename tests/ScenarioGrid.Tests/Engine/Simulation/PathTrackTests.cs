using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class PathTrackTests
{
    [Fact]
    public void A_flow_and_its_running_sum_grow_alike()
    {
        double[] flow = [0, 0, 1, 50, 48, 1, 0, 0];
        var sum = 0.0;
        Assert.Equal((100, 3, 5), Of(flow, isFlow: true).Growth());
        Assert.Equal((100, 3, 5), Of([.. flow.Select(f => sum += f)]).Growth());
        Assert.Equal((-100, 3, 5), Of([.. flow.Select(f => -f)], isFlow: true).Growth());
    }

    [Fact]
    public void A_flow_is_summed_until_each_time_and_a_price_is_as_it_stood()
    {
        Assert.Equal([1, 3, 10], Of([1, 2, 3, 4], isFlow: true).After([1, 2, 4]));
        Assert.Equal([1, 2, 4], Of([1, 2, 3, 4]).After([1, 2, 4]));
    }

    [Fact]
    public void What_comes_in_one_tick_lasts_one_tick() =>
        Assert.Equal((7, 2, 3), Of([0, 0, 7, 0], isFlow: true).Growth());

    [Fact]
    public void What_is_no_number_changes_nothing()
    {
        Assert.Equal((7, 1, 2), Of([0, 7, double.NaN], isFlow: true).Growth());
        Assert.Equal((7, 1, 2), Of([double.NaN, 7, double.NaN]).Growth());
    }

    [Fact]
    public void Times_in_a_state_are_told_apart_and_the_last_may_be_open() =>
        Assert.Equal([(1, 3), (4, 5)], Of([1, 0, 0, 1, 0]).Spans(v => v < 1));

    [Fact]
    public void The_largest_move_is_that_with_the_largest_ratio()
    {
        Assert.Equal((120, 60, 2, 4), Of([100, 120, 90, 60, 100]).LargestMove());
        Assert.Equal((50, 110, 3, 4), Of([100, 90, 50, 110]).LargestMove());
    }

    [Fact]
    public void A_long_path_is_kept_in_points_of_several_ticks()
    {
        const int ticks = 2 * PathTrack.PointsMax + 1;
        var track = new PathTrack(ticks, isFlow: true);
        for (var tick = 0; tick < ticks; tick++)
        {
            track.Add(tick is >= 3000 and < 6000 ? 1 : 0);
        }

        var (amount, from, until) = track.Growth();
        Assert.Equal(3000, amount);
        Assert.InRange(from, 3147, 3150);
        Assert.InRange(until, 5850, 5853);
    }

    private static PathTrack Of(double[] values, bool isFlow = false)
    {
        var track = new PathTrack(values.Length, isFlow);
        Array.ForEach(values, track.Add);
        return track;
    }
}
