using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

public class TrackedOrdersTests
{
    [Fact]
    public void Time_priority_fills_the_front_of_the_queue_and_pro_rata_fills_all_orders()
    {
        // The best level holds a share of 2.5e-5 of 12,500 tokens. The tracked order is half of that and joins at the
        // back.
        var touch = 12_500 * QuoteWeight();
        var p = Quiet with { TrackedSize = new(0.5 * touch * Price), RefillHalfLife = new(0.01) };
        foreach (var (matching, share) in new[] { (Matching.PriceTime, 0.0), (Matching.ProRata, 0.125) })
        {
            var (venue, harness) = Make(p with { Matching = matching });
            harness.Step();
            Assert.Equal(0.5, Value(venue.OrderBook.TrackedOrders.QueueAhead), 1e-9);
            harness.Set(venue.VenuePorts.Sell, 0.25 * touch).Step();
            var fills = venue.OrderBook.TrackedOrders.TrackedFills;
            Assert.Equal(share * touch * Price, Value(fills), 1e-3 * touch * Price);

            // Under time priority, the tracked order has moved up the queue, because new orders join behind it.
            harness.Set(venue.VenuePorts.Sell, 0.5 * touch).Step();
            var next = matching == Matching.PriceTime ? 0.25 : 0.1875;
            Assert.Equal(next * touch * Price, Value(fills), 1e-3 * touch * Price);
        }
    }

    /// <summary>
    /// An order of 10 joins behind 50. Another 40 join behind it, and then half of the total is traded.
    /// </summary>
    [Theory]
    [InlineData(Matching.PriceTime, 0, 0)]
    [InlineData(Matching.ProRata, 5, 0.5)]
    public void Later_orders_queue_behind_the_tracked_order(Matching matching, double filled, double ahead)
    {
        var book = new TestBook(matching) { Before = 60, After = 60 };
        var harness = new Harness(book).Step();
        Assert.Equal(50 / 60.0, Value(book.TrackedOrders.QueueAhead), 1e-15);
        book.Before = 100;
        book.After = 50;
        harness.Step();
        Assert.Equal(0.5, Value(book.TrackedOrders.QueueAhead));
        Assert.Equal(2 * filled * Price, Value(book.TrackedOrders.TrackedFills), 1e-9);
        book.Before = 50;
        harness.Step();
        Assert.Equal(ahead, Value(book.TrackedOrders.QueueAhead), 1e-15);
    }

    [Fact]
    public void A_price_change_sends_the_order_to_the_back_of_the_queue()
    {
        var book = new TestBook(Matching.PriceTime) { Before = 100, After = 50 };
        var harness = new Harness(book).Step(2);
        Assert.Equal(0.4, Value(book.TrackedOrders.QueueAhead), 1e-15);
        book.IsPriceUnchanged = false;
        harness.Step();
        Assert.Equal(0.9, Value(book.TrackedOrders.QueueAhead), 1e-15);
    }

    /// <summary>A book in which both sides change in the same way.</summary>
    private sealed class TestBook(Matching matching) : Component
    {
        public TrackedOrders TrackedOrders { get; } =
            new(new OrderBookVenue.Parameters { Matching = matching, TrackedSize = new(10 * Price) });

        public double Before { get; set; }

        public double After { get; set; }

        public bool IsPriceUnchanged { get; set; } = true;

        protected override void Step(in Tick tick, int i)
        {
            var change = new TouchChange(Before, After, Price);
            TrackedOrders.Update(i, Price, Vec.Zero < (IsPriceUnchanged ? 1 : 0), change, change, 1);
        }
    }
}
