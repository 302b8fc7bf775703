using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

public class QuoteGridTests
{
    private static readonly OrderBookVenue.Parameters Book = new()
    {
        Levels = new(12), TickSize = new(0.001), TickGrowth = new(0.1), DepthPower = new(2),
    };

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, -1)]
    public void Level_spacing_grows_with_the_distance_from_the_best_price(bool isAsk, int sign)
    {
        var grid = new QuoteGrid(Book, isAsk);

        Assert.Equal(1, grid.Factor[0]);
        Assert.Equal(1 + sign * 0.001, grid.Factor[1], 1e-12);
        Assert.Equal(1 + sign * 0.0021, grid.Factor[2], 1e-12);
    }

    [Fact]
    public void Depth_shares_sum_to_one_and_follow_the_power_law()
    {
        var grid = new QuoteGrid(Book, isAsk: true);
        var priceRange = QuoteGrid.Distance(tick: 0.001, growth: 0.1, level: 12);

        Assert.Equal(1, grid.Weight[..12].Sum(), 1e-12);
        for (var j = 1; j < 12; j++)
        {
            var within = QuoteGrid.Distance(tick: 0.001, growth: 0.1, j) / priceRange;
            Assert.Equal(within * within, grid.Weight[..j].Sum(), 1e-12);
        }
    }

    [Fact]
    public void Depth_within_a_distance_is_the_sum_of_the_levels_in_that_range()
    {
        var grid = new QuoteGrid(Book, isAsk: true);

        Assert.Equal(grid.Weight[0], grid.DepthShareWithin(0.0005), 1e-15);
        Assert.Equal(grid.Weight[0] + grid.Weight[1], grid.DepthShareWithin(0.0011), 1e-15);
        Assert.Equal(1, grid.DepthShareWithin(1), 1e-12);
    }

    [Fact]
    public void Levels_are_evenly_spaced_without_growth() =>
        Assert.Equal(0.005, QuoteGrid.Distance(tick: 0.001, growth: 0, level: 5), 1e-15);
}
