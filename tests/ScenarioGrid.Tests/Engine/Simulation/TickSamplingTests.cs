using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class TickSamplingTests
{
    private const double Hour = 3600;

    [Theory]
    [InlineData(146)]
    [InlineData(289)]
    [InlineData(21_600)]
    public void The_points_of_a_uniform_grid_are_evenly_spaced(int ticks) => Assert.Equal(
        Enumerable.Range(0, 145).Select(point => point * (ticks - 1) / 144),
        TickSampling.Select(TimeGrid.Uniform(0.1, ticks), ticks, maxPoints: 145));

    [Fact]
    public void A_short_path_shows_every_tick() =>
        Assert.Equal([0, 1, 2], TickSampling.Select(TimeGrid.Uniform(12, 10), ticks: 3, maxPoints: 145));

    [Fact]
    public void The_points_show_both_a_brief_shock_and_the_calm_periods()
    {
        // The shock takes 6 of 720 hours, but 1800 of 2514 ticks.
        var grid = TimeGrid.Create(Hour, 720, 12, (start, end) => start < 106 * Hour && end > 100 * Hour ? 12 : Hour);

        var ticks = TickSampling.Select(grid, grid.Count, maxPoints: 145);
        var hours = ticks.Select(tick => grid[tick].End / Hour).ToArray();

        Assert.Equal((1, 720), (hours[0], hours[^1]));
        Assert.InRange(hours.Count(hour => hour is > 100 and <= 106), 50, 55);
        Assert.InRange(hours.Zip(hours.Skip(1), (earlier, later) => later - earlier).Max(), 5, 10);
    }
}
