using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Levels and shapes: what they pay, how they heal, what snipers take.</summary>
public class BookSideTests
{
    /// <summary>Base of a side in calm times.</summary>
    private const double Side = 12_500;

    private static readonly OrderBookVenue.Parameters Shaped = Quiet with
    {
        Mode = BookMode.Shape, MakerLatency = new(0),
    };

    private static readonly double Reach = QuoteGrid.Distance(0.0001, 0.1, 32);

    [Fact]
    public void An_order_walks_down_the_levels() => Gen.Double[1, 12_000].Sample(sell =>
    {
        var (venue, harness) = Make(Quiet with { MakerLatency = new(0) });
        var bids = Levels(venue.OrderBook.Bids.Sizes, venue, isAsk: false);
        harness.Set(venue.Exchange.Sell, sell).Step();
        var fill = HybridMatch.Sell(sell, LiquidityCurve.ConstantProduct(1e-12, 1e-12, 1), bids);
        Assert.Equal(fill.Book, Value(venue.Exchange.SoldBase), 1e-9 * sell);
        Assert.Equal(fill.Value, Value(venue.Exchange.Proceeds), 1e-9 * fill.Value);
        Assert.Equal(fill.Value / fill.Book, Value(venue.Exchange.AverageSellPrice), 1e-6);
        Assert.True(Value(venue.Exchange.SoldBase) <= 12_500.0001);
    });

    [Fact]
    public void Depth_within_a_distance_is_the_power_law()
    {
        var (venue, _) = Make(Quiet with { HalfSpread = new(0), MakerLatency = new(0) });
        var reach = QuoteGrid.Distance(0.0001, 0.1, 32);
        foreach (var (row, move) in new[] { (1, 0.005), (2, 0.01) })
        {
            // Levels are a tenth apart, so depth runs ahead of the power law by a step of the grid at most.
            var law = 12_500 * Math.Pow(move / reach, 2);
            Assert.InRange(venue.Exchange.SellDepths.Row(row)[0], law, law * 1.1 * 1.1 * 1.1);
        }

        Assert.Equal(12_500, venue.Exchange.SellDepths.Row(4)[0], 1e-6);
        Assert.Equal(Value(venue.OrderBook.Depth100), venue.Exchange.SellDepths.Row(2)[0] * Value(venue.Exchange.Spot),
            1e-6);
    }

    [Fact]
    public void A_swept_book_fills_again_with_its_half_life()
    {
        var p = Quiet with { RefillHalfLife = new(12), MakerLatency = new(0) };
        var (venue, harness) = Make(p);
        harness.Set(venue.Exchange.Sell, 1e6).Step().Set(venue.Exchange.Sell, 0);
        Assert.Equal(0, venue.Exchange.SellDepths.Row(4)[0]);
        Assert.Equal(12, Value(venue.OrderBook.TimeWithoutQuotes));
        foreach (var share in new[] { 0.5, 0.75, 0.875 })
        {
            harness.Step();
            Assert.Equal(share * 12_500, venue.Exchange.SellDepths.Row(4)[0], 1e-6);
            Assert.Equal(0, Value(venue.OrderBook.TimeWithoutQuotes));
        }
    }

    [Fact]
    public void A_shape_is_its_levels_within_their_spacing() =>
        Gen.Select(Gen.Double[10, 12_000], Gen.Double[1, 3], Gen.Bool).Sample((amount, power, isSell) =>
        {
            // 64 levels a bp apart: each stands at the near end of the part of the depth that it holds.
            var p = Shaped with { Levels = new(64), TickGrowth = new(0), DepthPower = new(power) };
            var (shape, first) = Make(p);
            var (levels, second) = Make(p with { Mode = BookMode.Levels });
            first.Set(isSell ? shape.Exchange.Sell : shape.Exchange.Buy, isSell ? amount : amount * Price).Step();
            second.Set(isSell ? levels.Exchange.Sell : levels.Exchange.Buy, isSell ? amount : amount * Price).Step();
            var sign = isSell ? 1 : -1;
            var better = sign * (isSell
                ? Value(levels.Exchange.AverageSellPrice) - Value(shape.Exchange.AverageSellPrice)
                : Value(levels.Exchange.AverageBuyPrice) - Value(shape.Exchange.AverageBuyPrice));
            Assert.InRange(better, 0, 1.01e-4 * Price);
            Assert.Equal(Value(levels.Exchange.SoldBase), Value(shape.Exchange.SoldBase), 1e-9 * amount);
        }, iter: 100);

    [Fact]
    public void A_sale_to_a_shape_pays_the_closed_form() => Gen.Double[1, 12_000].Sample(sell =>
    {
        var (venue, harness) = Make(Shaped);
        harness.Set(venue.Exchange.Sell, sell).Step();
        var end = Reach * Math.Sqrt(sell / Side);
        var proceeds = Price * (1 - 0.0001) * sell * (1 - end * 2 / 3);
        Assert.Equal(proceeds, Value(venue.Exchange.Proceeds), 1e-10 * proceeds);
        Assert.Equal(sell, Value(venue.OrderBook.Bids.Impact), 1e-9 * sell);
        Assert.Equal(0, Value(venue.OrderBook.Asks.Impact));
    });

    [Fact]
    public void Impact_heals_with_the_half_life_of_refills()
    {
        var (venue, harness) = Make(Shaped with { RefillHalfLife = new(12) });
        harness.Set(venue.Exchange.Sell, 8000).Step().Set(venue.Exchange.Sell, 0);
        foreach (var left in new[] { 4000.0, 2000, 1000 })
        {
            harness.Step();
            Assert.Equal(left, Value(venue.OrderBook.Bids.Impact), 1e-8);

            // The best bid stands where the depth law has used up so much.
            var bid = 1 - 0.0001 - Reach * Math.Sqrt(left / Side) * (1 - 0.0001);
            Assert.Equal(0.5 * Price * (bid + 1.0001), Value(venue.Exchange.Spot), 1e-7);
        }
    }

    [Fact]
    public void Depths_of_a_shape_are_what_sellers_and_buyers_can_bring()
    {
        var (venue, harness) = Make(Shaped with { RefillHalfLife = new(86_400) });
        harness.Set(venue.Exchange.Sell, 500).Step().Set(venue.Exchange.Sell, 0).Step();
        var spot = Value(venue.Exchange.Spot);
        var (sell, buy) = (venue.Exchange.SellDepths.Row(2)[0], venue.Exchange.BuyDepths.Row(2)[0]);
        harness.Set(venue.Exchange.Sell, sell).Set(venue.Exchange.Buy, 0).Step();
        var bid = Price * (1 - 0.0001) * (1 - Reach * Math.Sqrt(Value(venue.OrderBook.Bids.Impact) / Side));
        Assert.Equal(0.99 * spot, bid, 1e-5 * Price);
        harness.Set(venue.Exchange.Sell, 0).Set(venue.Exchange.Buy, buy).Step();
        var ask = Price * (1 + 0.0001) * (1 + Reach * Math.Sqrt(Value(venue.OrderBook.Asks.Impact) / Side));
        Assert.Equal(1.01 * spot, ask, 1e-5 * Price);
    }

    [Fact]
    public void A_shape_that_the_market_has_passed_is_sniped_up_to_the_market()
    {
        var (venue, harness) = Make(Shaped with { MakerLatency = new(1200), HalfSpread = new(0) });
        harness.Set(venue.Exchange.MarketVolatility, 0).Set(venue.Exchange.MarketPrice, 1.01 * Price).Step();
        var gap = Math.Log(1.01) * Math.Sqrt(100 * (1 - Math.Exp(-0.01)));
        var behind = 1.01 * Price * Math.Exp(-gap);
        var end = (1.01 * Price / behind - 1) / Reach;
        var size = 25e6 / (1.01 * Price) * end * end;
        Assert.Equal(size, Value(venue.OrderBook.Asks.Impact), 1e-9 * size);

        // The density rises linearly from the old best price to the market, so the mean gap is a third.
        var lost = size * (1.01 * Price - behind) / 3;
        Assert.Equal(lost, Value(venue.OrderBook.MakerLoss), 1e-6 * lost);
    }

    [Fact]
    public void A_shape_stands_again_after_its_sequencer_fails()
    {
        var (venue, harness) = Make(Shaped with { RefillHalfLife = new(12) });
        harness.Set(venue.OrderBook.SequencerIsUp, 0).Step();
        Assert.Equal(0, Value(venue.Exchange.ReserveBase) + Value(venue.Exchange.ReserveQuote));
        harness.Set(venue.OrderBook.SequencerIsUp, 1).Step();
        Assert.Equal(0.5 * Side, Value(venue.OrderBook.Asks.Impact), 1e-9);
        Assert.Equal(0.5 * Side, Value(venue.Exchange.ReserveBase), 1e-9);
        Assert.Equal(0, Value(venue.OrderBook.TimeWithoutQuotes));
    }
}
