using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class SpreadsPaidTests
{
    [Fact]
    public void The_spread_of_a_size_is_all_that_its_orders_cost_over_all_their_value()
    {
        // Small up to 10,000 USD, large from 250,000 USD on: 3 of 10,000 and 1 of 2,000 USD are 4 of 12,000.
        var desk = new Desk();
        var harness = new Harness(desk).Start();
        foreach (var (value, cost) in new[] { (10_000.0, 3.0), (10_001, 20), (2000, 1), (250_000, 1000), (0, 0) })
        {
            (desk.Value, desk.Cost) = (value, cost);
            harness.Step();
        }

        Assert.Equal(4 / 12_000.0, Value(desk.SpreadsPaid.EffectiveHalfSpreadSmall), 1e-15);
        Assert.Equal(20 / 10_001.0, Value(desk.SpreadsPaid.EffectiveHalfSpreadMedium), 1e-15);
        Assert.Equal(1000 / 250_000.0, Value(desk.SpreadsPaid.EffectiveHalfSpreadLarge), 1e-15);
    }

    [Fact]
    public void Effective_spreads_rise_with_the_size()
    {
        var (venue, harness) = Make(Quiet);
        harness.Step(30, tick => harness.Set(venue.Exchange.Sell, tick % 3 == 0 ? 2 : tick % 3 == 1 ? 50 : 2000));
        double small = Value(venue.OrderBook.SpreadsPaid.EffectiveHalfSpreadSmall), medium =
            Value(venue.OrderBook.SpreadsPaid.EffectiveHalfSpreadMedium);
        var large = Value(venue.OrderBook.SpreadsPaid.EffectiveHalfSpreadLarge);
        Assert.True(0.0001 <= small && small < medium && medium < large);
    }

    private sealed class Desk : Component
    {
        public SpreadsPaid SpreadsPaid { get; } = new(new OrderBookVenue.Parameters());

        public double Value { get; set; }

        public double Cost { get; set; }

        protected override void Step(in Tick tick, int i) => SpreadsPaid.Add(i, Value, Cost);
    }
}
