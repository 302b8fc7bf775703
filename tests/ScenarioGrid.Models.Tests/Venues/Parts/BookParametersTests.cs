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
}
