using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

/// <summary>Tests of how a tick's orders are netted and matched, continuously or in a batch auction.</summary>
public class OrderBookTests
{
    private static readonly OrderBookVenue.Parameters Batched = Quiet with { Matching = Matching.Batch };

    [Fact]
    public void Stale_quotes_are_not_sniped_in_a_batch_auction()
    {
        foreach (var (matching, isSniped) in new[] { (Matching.PriceTime, true), (Matching.Batch, false) })
        {
            var (venue, harness) = Make(Quiet with { Matching = matching, MakerLatency = new(12) });
            harness.Set(venue.VenuePorts.MarketPrice, 1.05 * Price).Step();
            Assert.Equal(isSniped, Value(venue.OrderBook.MakerLoss) > 0);
        }
    }

    [Fact]
    public void A_batch_auction_fills_the_whole_order_at_the_marginal_price()
    {
        var (continuous, first) = Make(Quiet);
        var (batch, second) = Make(Batched);
        first.Set(continuous.VenuePorts.Sell, 3000).Step();
        second.Set(batch.VenuePorts.Sell, 3000).Step();
        Assert.Equal(Value(continuous.VenuePorts.SoldBase), Value(batch.VenuePorts.SoldBase));
        Assert.True(Value(batch.VenuePorts.AverageSellPrice) < Value(continuous.VenuePorts.AverageSellPrice));
        Assert.True(Value(batch.OrderBook.MakerRevenue) > Value(continuous.OrderBook.MakerRevenue));
    }

    /// <summary>Compares the book with a reference auction over all orders and quotes.</summary>
    [Theory]
    [InlineData(3000, 2e6)]
    [InlineData(500, 6e6)]
    [InlineData(3000, 0)]
    public void A_batch_clears_at_the_price_of_the_reference_auction(double sell, double buy)
    {
        var (venue, harness) = Make(Batched);
        var bids = Levels(venue.OrderBook.Bids.Sizes, venue, isAsk: false);
        var asks = Levels(venue.OrderBook.Asks.Sizes, venue, isAsk: true);
        harness.Set(venue.VenuePorts.Sell, sell).Set(venue.VenuePorts.Buy, buy).Step();
        var price = Value(venue.VenuePorts.AverageSellPrice);
        var auction = BatchAuction.Clear([.. bids, new(1e9, buy / price)], [.. asks, new(1e-9, sell)]);
        Assert.Equal(sell * Price > buy ? auction.PriceHigh : auction.PriceLow, price, 1e-9 * price);
        if (buy > 0)
        {
            Assert.Equal(price, Value(venue.VenuePorts.AverageBuyPrice), 1e-9 * price);
        }
    }

    [Fact]
    public void Noise_trades_clear_in_the_same_batch_as_other_orders()
    {
        var (alone, first) = Make(Batched);
        var (shared, second) = Make(Batched with
        {
            Turnover = new(365_000), Users = new() { TradeSize = new(100_000), Excitation = new(0.6) },
        });
        first.Set(alone.VenuePorts.Sell, 100).Set(alone.VenuePorts.Buy, 1000).Step();
        second.Set(shared.VenuePorts.Sell, 100).Set(shared.VenuePorts.Buy, 1000).Step();
        Assert.True(Value(shared.VenuePorts.Volume) > 2 * Value(alone.VenuePorts.Volume));
        Assert.NotEqual(Value(alone.VenuePorts.AverageSellPrice), Value(shared.VenuePorts.AverageSellPrice));
        Assert.Equal(Value(shared.VenuePorts.AverageBuyPrice), Value(shared.VenuePorts.AverageSellPrice), 1e-6);
        Assert.InRange(Value(shared.VenuePorts.SoldBase), 99, 100);
    }

    [Fact]
    public void Buys_and_sells_are_netted_at_the_mid_price()
    {
        var (venue, harness) = Make(Quiet);
        harness.Set(venue.VenuePorts.Sell, 100).Set(venue.VenuePorts.Buy, 100 * Price).Step();
        Assert.Equal(100 * Price, Value(venue.VenuePorts.Proceeds), 1e-6);
        Assert.Equal(100, Value(venue.VenuePorts.BoughtBase), 1e-9);
        Assert.Equal(0, Value(venue.VenuePorts.Slippage), 1e-12);
        Assert.Equal(0, Value(venue.VenuePorts.NetFlow), 1e-6);
    }
}
