using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

public class BookParametersTests
{
    [Fact]
    public void The_default_parameters_are_valid() => Assert.Empty(new OrderBookVenue.Parameters().Check());

    [Fact]
    public void Levels_that_span_too_wide_a_price_range_are_rejected()
    {
        var wide = new OrderBookVenue.Parameters { Levels = new(64), TickSize = new(0.01), TickGrowth = new(0.5) };
        Assert.Contains(wide.Check(), error => error.Parameter == "tickGrowth");
    }

    [Fact]
    public void A_small_order_size_above_the_large_order_size_is_rejected()
    {
        var reversed = new OrderBookVenue.Parameters { SizeSmall = new(1e6), SizeLarge = new(1e5) };
        Assert.Contains(reversed.Check(), error => error.Parameter == "sizeSmall");
    }

    [Fact]
    public void All_validation_errors_are_reported_together()
    {
        var invalid = new OrderBookVenue.Parameters { TickGrowth = new(0.5), Levels = new(64), SizeSmall = new(1e6) };
        Assert.Equal(["tickGrowth", "sizeSmall"], invalid.Check().Select(c => c.Parameter));
    }
}
