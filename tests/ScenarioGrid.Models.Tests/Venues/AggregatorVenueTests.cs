using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;
using Parameters = ScenarioGrid.Models.Venues.AggregatorVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Venues;

public class AggregatorVenueTests
{
    /// <summary>Bids and asks for 10M USD, with rates that fall evenly from 1 to 0.9.</summary>
    private static readonly Parameters Even = new()
    {
        Depth = new MarketDepth([new(1e7, 1, 0.9)], [new(1e7, 1, 0.9)], includesFees: false),
        Fee = new(0),
    };

    [Theory]
    [InlineData(0.6)]
    [InlineData(2)]
    public void The_depth_at_2_percent_is_the_value_of_the_orders_within_2_percent(double power)
    {
        var parameters = new Parameters { DepthAt2Percent = new(5e6), DepthPower = new(power), Fee = new(0) };
        var (venue, harness) = Open(new AggregatorVenue(parameters));
        Assert.Equal(5e6 * Math.Pow(0.5, power), Value(venue.Depth100), 1e-3);
        Assert.Equal(5e6, venue.VenuePorts.BuyDepths.Row(3)[0], 1e-3);
        harness.Set(venue.VenuePorts.Sell, venue.VenuePorts.SellDepths.Row(3)[0]).Step();
        Assert.Equal(5e6, Value(venue.VenuePorts.Proceeds), 1e-3);
    }

    [Fact]
    public void The_average_impact_is_half_the_marginal_impact_in_an_even_book() =>
        Gen.Double[1e-9, 1].Sample(share =>
        {
            var (venue, harness) = Open(new AggregatorVenue(Even));
            harness.Set(venue.VenuePorts.Sell, share * 1e7 / Price).Step();
            Assert.Equal(0.05 * share, Value(venue.VenuePorts.Slippage), 1e-12);
        });

    [Fact]
    public void An_order_beyond_the_last_band_is_returned_and_reported()
    {
        var (venue, harness) = Open(new AggregatorVenue(Even));
        harness.Set(venue.VenuePorts.Sell, 4e7 / Price).Step();
        Assert.Equal(0.25, Value(venue.VenuePorts.SellFill), 1e-12);
        Assert.Equal(3e7, Value(venue.Unfilled), 1e-3);
        Assert.Equal(1, Value(venue.DepthUsed), 1e-12);
    }

    [Theory]
    [InlineData(12)]
    [InlineData(600)]
    public void Half_of_the_consumed_depth_returns_in_one_half_life_at_any_tick(double seconds)
    {
        var (venue, harness) = Open(new AggregatorVenue(Even), seconds: seconds);
        harness.Set(venue.VenuePorts.Sell, 4e6 / Price).Step();
        harness.Set(venue.VenuePorts.Sell, 0).Step((int)(600 / seconds) - 1);
        Assert.Equal(Price * 0.98, Value(venue.VenuePorts.Spot), 1e-9);
    }

    [Theory]
    [InlineData(0.5, 1, 0.5)]
    [InlineData(2, 1, 1)]
    [InlineData(1, 0.2, 0.2)]
    public void The_dollar_depth_falls_with_the_price_and_with_shocks(double price, double multiple, double expected)
    {
        var (venue, harness) = Open(new AggregatorVenue(Even));
        harness.Set(venue.VenuePorts.MarketPrice, Price * price).Set(venue.VenuePorts.LiquidityMultiple, multiple);
        harness.Set(venue.VenuePorts.Sell, 1e9).Step();
        Assert.Equal(expected * 9.5e6, Value(venue.VenuePorts.Proceeds), 1e-3);
    }

    [Fact]
    public void A_halted_venue_fills_nothing()
    {
        var (venue, harness) = Open(new AggregatorVenue(Even));
        harness.Set(venue.VenuePorts.Halted, 1).Set(venue.VenuePorts.Sell, 1).Step();
        Assert.Equal((0, 0), (Value(venue.VenuePorts.IsUp), Value(venue.VenuePorts.SoldBase)));
        Assert.Equal(Price, Value(venue.Unfilled));
    }
}
