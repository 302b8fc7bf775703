using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

/// <summary>Tests of execution, replenishment and sniping, in levels mode and in shape mode.</summary>
/// <remarks>
/// Rows 1, 2 and 4 of the published depths are those within 0.5 %, 1 % and 10 % of the spot price. The default
/// half-spread is 0.0001.
/// </remarks>
public class BookSideTests
{
    /// <summary>Base on each side of the book in calm markets.</summary>
    private const double SideDepth = 12_500;

    private static readonly OrderBookVenue.Parameters Shaped = Quiet with
    {
        Mode = BookMode.Shape, MakerLatency = new(0), DepthPower = new(2),
    };

    private static readonly double PriceRange = QuoteGrid.Distance(tick: 0.0001, growth: 0.1, level: 32);

    [Fact]
    public void An_order_consumes_the_levels_in_price_order() => Gen.Double[1, 12_000].Sample(sell =>
    {
        var (venue, harness) = Make(Quiet with { MakerLatency = new(0) });
        var bids = Levels(venue.OrderBook.Bids.Sizes, venue, isAsk: false);
        harness.Set(venue.VenuePorts.Sell, sell).Step();
        var fill = HybridMatch.Sell(sell, LiquidityCurve.ConstantProduct(1e-12, 1e-12, 1), bids);
        Assert.Equal(fill.Book, Value(venue.VenuePorts.SoldBase), 1e-9 * sell);
        Assert.Equal(fill.Value, Value(venue.VenuePorts.Proceeds), 1e-9 * fill.Value);
        Assert.Equal(fill.Value / fill.Book, Value(venue.VenuePorts.AverageSellPrice), 1e-6);
        Assert.True(Value(venue.VenuePorts.SoldBase) <= 12_500.0001);
    });

    [Fact]
    public void Cumulative_depth_follows_the_power_law()
    {
        var (venue, _) = Make(Quiet with { HalfSpread = new(0), MakerLatency = new(0) });
        var priceRange = QuoteGrid.Distance(tick: 0.0001, growth: 0.1, level: 32);
        foreach (var (row, move) in new[] { (1, 0.005), (2, 0.01) })
        {
            // The level spacing grows by 10 %, so the depth exceeds the power law by at most one grid step.
            var powerLaw = 12_500 * Math.Pow(move / priceRange, 1.3);
            Assert.InRange(venue.VenuePorts.SellDepths.Row(row)[0], powerLaw, powerLaw * 1.1 * 1.1 * 1.1);
        }

        Assert.Equal(12_500, venue.VenuePorts.SellDepths.Row(4)[0], 1e-6);
        Assert.Equal(
            Value(venue.OrderBook.Depth100), venue.VenuePorts.SellDepths.Row(2)[0] * Value(venue.VenuePorts.Spot),
            1e-6);
    }

    [Fact]
    public void An_emptied_book_refills_at_the_configured_half_life()
    {
        var p = Quiet with { RefillHalfLife = new(12), MakerLatency = new(0) };
        var (venue, harness) = Make(p);
        harness.Set(venue.VenuePorts.Sell, 1e6).Step().Set(venue.VenuePorts.Sell, 0);
        Assert.Equal(0, venue.VenuePorts.SellDepths.Row(4)[0]);
        Assert.Equal(12, Value(venue.OrderBook.TimeWithoutQuotes));
        foreach (var share in new[] { 0.5, 0.75, 0.875 })
        {
            harness.Step();
            Assert.Equal(share * 12_500, venue.VenuePorts.SellDepths.Row(4)[0], 1e-6);
            Assert.Equal(0, Value(venue.OrderBook.TimeWithoutQuotes));
        }
    }

    [Fact]
    public void Shape_mode_matches_levels_mode_to_within_one_price_level() =>
        Gen.Select(Gen.Double[10, 12_000], Gen.Double[1, 3], Gen.Bool).Sample((amount, power, isSell) =>
        {
            // There are 64 levels, 1 bp apart. Each is priced at the best end of the price interval that it represents.
            var p = Shaped with { Levels = new(64), TickGrowth = new(0), DepthPower = new(power) };
            var (shape, first) = Make(p);
            var (levels, second) = Make(p with { Mode = BookMode.Levels });
            first.Set(isSell ? shape.VenuePorts.Sell : shape.VenuePorts.Buy, isSell ? amount : amount * Price).Step();
            second.Set(isSell ? levels.VenuePorts.Sell : levels.VenuePorts.Buy, isSell ? amount : amount * Price)
                .Step();
            var sign = isSell ? 1 : -1;
            var better = sign * (isSell
                ? Value(levels.VenuePorts.AverageSellPrice) - Value(shape.VenuePorts.AverageSellPrice)
                : Value(levels.VenuePorts.AverageBuyPrice) - Value(shape.VenuePorts.AverageBuyPrice));
            Assert.InRange(better, 0, 1.01e-4 * Price);
            Assert.Equal(Value(levels.VenuePorts.SoldBase), Value(shape.VenuePorts.SoldBase), 1e-9 * amount);
        }, iter: 100);

    [Fact]
    public void The_proceeds_of_a_sale_in_shape_mode_match_the_closed_form() => Gen.Double[1, 12_000].Sample(sell =>
    {
        var (venue, harness) = Make(Shaped);
        harness.Set(venue.VenuePorts.Sell, sell).Step();
        var end = PriceRange * Math.Sqrt(sell / SideDepth);
        var proceeds = Price * (1 - 0.0001) * sell * (1 - end * 2 / 3);
        Assert.Equal(proceeds, Value(venue.VenuePorts.Proceeds), 1e-10 * proceeds);
        Assert.Equal(sell, Value(venue.OrderBook.Bids.ConsumedDepth), 1e-9 * sell);
        Assert.Equal(0, Value(venue.OrderBook.Asks.ConsumedDepth));
    });

    [Fact]
    public void Consumed_depth_decays_at_the_refill_half_life()
    {
        var (venue, harness) = Make(Shaped with { RefillHalfLife = new(12) });
        harness.Set(venue.VenuePorts.Sell, 8000).Step().Set(venue.VenuePorts.Sell, 0);
        foreach (var left in new[] { 4000.0, 2000, 1000 })
        {
            harness.Step();
            Assert.Equal(left, Value(venue.OrderBook.Bids.ConsumedDepth), 1e-8);

            // The best bid is at the distance where the cumulative depth equals the consumed depth.
            var bid = 1 - 0.0001 - PriceRange * Math.Sqrt(left / SideDepth) * (1 - 0.0001);
            Assert.Equal(0.5 * Price * (bid + 1.0001), Value(venue.VenuePorts.Spot), 1e-7);
        }
    }

    [Fact]
    public void Trading_the_published_depth_of_a_shape_moves_the_price_by_one_percent()
    {
        var (venue, harness) = Make(Shaped with { RefillHalfLife = new(86_400) });
        harness.Set(venue.VenuePorts.Sell, 500).Step().Set(venue.VenuePorts.Sell, 0).Step();
        var spot = Value(venue.VenuePorts.Spot);
        var sell = venue.VenuePorts.SellDepths.Row(2)[0];
        var buy = venue.VenuePorts.BuyDepths.Row(2)[0];
        harness.Set(venue.VenuePorts.Sell, sell).Set(venue.VenuePorts.Buy, 0).Step();
        var bid =
            Price * (1 - 0.0001) * (1 - PriceRange * Math.Sqrt(Value(venue.OrderBook.Bids.ConsumedDepth) / SideDepth));
        Assert.Equal(0.99 * spot, bid, 1e-5 * Price);
        harness.Set(venue.VenuePorts.Sell, 0).Set(venue.VenuePorts.Buy, buy).Step();
        var ask =
            Price * (1 + 0.0001) * (1 + PriceRange * Math.Sqrt(Value(venue.OrderBook.Asks.ConsumedDepth) / SideDepth));
        Assert.Equal(1.01 * spot, ask, 1e-5 * Price);
    }

    [Fact]
    public void Stale_quotes_in_shape_mode_are_sniped_up_to_the_market_price()
    {
        var (venue, harness) = Make(Shaped with { MakerLatency = new(1200), HalfSpread = new(0) });
        harness.Set(venue.VenuePorts.MarketVolatility, 0).Step().Set(venue.VenuePorts.MarketPrice, 1.01 * Price).Step();
        var end = 0.01 / PriceRange;
        var size = 25e6 / (1.01 * Price) * end * end;
        Assert.Equal(size, Value(venue.OrderBook.Asks.ConsumedDepth), 1e-9 * size);

        // The density rises linearly from the stale best price to the market price, so the mean loss per unit is one
        // third of that distance.
        var lost = 25e6 * end * end * 0.01 / 3;
        Assert.Equal(lost, Value(venue.OrderBook.MakerLoss), 1e-6 * lost);
    }

    [Fact]
    public void A_shape_refills_after_a_sequencer_outage()
    {
        var (venue, harness) = Make(Shaped with { RefillHalfLife = new(12) });
        harness.Set(venue.OrderBook.SequencerIsUp, 0).Step();
        Assert.Equal(0, Value(venue.VenuePorts.ReserveBase) + Value(venue.VenuePorts.ReserveQuote));
        harness.Set(venue.OrderBook.SequencerIsUp, 1).Step();
        Assert.Equal(0.5 * SideDepth, Value(venue.OrderBook.Asks.ConsumedDepth), 1e-9);
        Assert.Equal(0.5 * SideDepth, Value(venue.VenuePorts.ReserveBase), 1e-9);
        Assert.Equal(0, Value(venue.OrderBook.TimeWithoutQuotes));
    }
}
