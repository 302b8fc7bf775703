using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class TrackedOrdersTests
{
    [Fact]
    public void Time_fills_the_front_of_the_queue_and_pro_rata_everybody()
    {
        // The touch holds 2.5e-5 of 12,500 tokens; the tracked order is half of it and joins at the back.
        var touch = 12_500 * QuoteWeight();
        var p = Quiet with { TrackedSize = new(0.5 * touch * Price), RefillHalfLife = new(0.01) };
        foreach (var (matching, share) in new[] { (Matching.PriceTime, 0.0), (Matching.ProRata, 0.125) })
        {
            var (venue, harness) = Make(p with { Matching = matching });
            harness.Step();
            Assert.Equal(0.5, Value(venue.OrderBook.TrackedOrders.QueueAhead), 1e-9);
            harness.Set(venue.Exchange.Sell, 0.25 * touch).Step();
            var fills = venue.OrderBook.TrackedOrders.TrackedFills;
            Assert.Equal(share * touch * Price, Value(fills), 1e-3 * touch * Price);

            // With time on its side it is next now, as nobody joined before it.
            harness.Set(venue.Exchange.Sell, 0.5 * touch).Step();
            var next = matching == Matching.PriceTime ? 0.25 : 0.1875;
            Assert.Equal(next * touch * Price, Value(fills), 1e-3 * touch * Price);
        }
    }

    /// <summary>An order of 10 behind 50, then 40 behind it, of whom buyers take half.</summary>
    [Theory]
    [InlineData(Matching.PriceTime, 0, 0)]
    [InlineData(Matching.ProRata, 5, 0.5)]
    public void Orders_that_come_later_stand_behind(Matching matching, double filled, double ahead)
    {
        var desk = new Desk(matching) { Before = 60, After = 60 };
        var harness = new Harness(desk).Step();
        Assert.Equal(50 / 60.0, Value(desk.TrackedOrders.QueueAhead), 1e-15);
        (desk.Before, desk.After) = (100, 50);
        harness.Step();
        Assert.Equal(0.5, Value(desk.TrackedOrders.QueueAhead));
        Assert.Equal(2 * filled * Price, Value(desk.TrackedOrders.TrackedFills), 1e-9);
        desk.Before = 50;
        harness.Step();
        Assert.Equal(ahead, Value(desk.TrackedOrders.QueueAhead), 1e-15);
    }

    [Fact]
    public void A_price_that_moves_sends_the_order_to_the_back()
    {
        var desk = new Desk(Matching.PriceTime) { Before = 100, After = 50 };
        var harness = new Harness(desk).Step(2);
        Assert.Equal(0.4, Value(desk.TrackedOrders.QueueAhead), 1e-15);
        desk.Stays = false;
        harness.Step();
        Assert.Equal(0.9, Value(desk.TrackedOrders.QueueAhead), 1e-15);
    }

    /// <summary>A book whose two sides fare alike.</summary>
    private sealed class Desk(Matching matching) : Component
    {
        public TrackedOrders TrackedOrders { get; } =
            new(new OrderBookVenue.Parameters { Matching = matching, TrackedSize = new(10 * Price) });

        public double Before { get; set; }

        public double After { get; set; }

        public bool Stays { get; set; } = true;

        protected override void Step(in Tick tick, int i) => TrackedOrders.Follow(
            i, Price, Vec.Zero < (Stays ? 1 : 0), (Before, After, Price), (Before, After, Price));
    }
}
