using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

public class EffectiveSpreadsTests
{
    [Fact]
    public void The_effective_spread_of_a_size_bucket_is_total_cost_over_total_value()
    {
        // Orders are small up to 10,000 USD and large from 250,000 USD. The two small orders cost 3 + 1 USD on a value
        // of 10,000 + 2,000 USD.
        var host = new SpreadsHost();
        var harness = new Harness(host).Start();
        foreach (var (value, cost) in new[] { (10_000.0, 3.0), (10_001, 20), (2000, 1), (250_000, 1000), (0, 0) })
        {
            host.Value = value;
            host.Cost = cost;
            harness.Step();
        }

        Assert.Equal(4 / 12_000.0, Value(host.EffectiveSpreads.EffectiveHalfSpreadSmall), 1e-15);
        Assert.Equal(20 / 10_001.0, Value(host.EffectiveSpreads.EffectiveHalfSpreadMedium), 1e-15);
        Assert.Equal(1000 / 250_000.0, Value(host.EffectiveSpreads.EffectiveHalfSpreadLarge), 1e-15);
    }

    [Fact]
    public void Effective_spreads_rise_with_order_size()
    {
        var (venue, harness) = Make(Quiet);
        double[] orderSizes = [2, 50, 2000];
        harness.Step(30, tick => harness.Set(venue.VenuePorts.Sell, orderSizes[tick % 3]));
        var small = Value(venue.OrderBook.EffectiveSpreads.EffectiveHalfSpreadSmall);
        var medium = Value(venue.OrderBook.EffectiveSpreads.EffectiveHalfSpreadMedium);
        var large = Value(venue.OrderBook.EffectiveSpreads.EffectiveHalfSpreadLarge);
        Assert.True(0.0001 <= small && small < medium && medium < large);
    }

    private sealed class SpreadsHost : Component
    {
        public EffectiveSpreads EffectiveSpreads { get; } = new(new OrderBookVenue.Parameters());

        public double Value { get; set; }

        public double Cost { get; set; }

        protected override void Step(in Tick tick, int i) => EffectiveSpreads.Add(i, Value, Cost, 1);
    }
}
