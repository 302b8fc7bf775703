using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;
using Parameters = ScenarioGrid.Models.Venues.OrderBookVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Venues;

public class OrderBookVenueTests
{
    internal const double Price = 2000;

    /// <summary>
    /// Parameters without noise traders, taker fees or settlement failures, so that only orders and market makers move
    /// the book.
    /// </summary>
    internal static readonly Parameters Quiet = new()
    {
        Turnover = new(0), TakerFee = new(0), SettlementFailure = new(0), SettlementLatency = new(0),
    };

    [Fact]
    public void Slippage_rises_as_depth_falls()
    {
        var before = -1.0;
        foreach (var multiple in new[] { 4.0, 1, 0.5, 0.2, 0.1, 0.05, 0.02 })
        {
            var (venue, harness) = Make(Quiet with { WithdrawalRate = new(1e6), RefillHalfLife = new(0.01) });
            harness.Set(venue.VenuePorts.LiquidityMultiple, multiple).Step(200).Set(venue.VenuePorts.Sell, 200).Step();
            Assert.True(Value(venue.VenuePorts.Slippage) > before,
                $"{multiple}: {Value(venue.VenuePorts.Slippage)} after {before}");
            before = Value(venue.VenuePorts.Slippage);
        }
    }

    [Fact]
    public void Nothing_trades_while_the_sequencer_or_the_chain_is_down()
    {
        foreach (var isChain in new[] { false, true })
        {
            var (venue, harness) = Make(new());
            harness.Set(isChain ? venue.VenuePorts.ChainIsUp : venue.OrderBook.SequencerIsUp, 0);
            harness.Set(venue.VenuePorts.Sell, 5).Set(venue.VenuePorts.Buy, 5).Step(3);
            Assert.Equal(0, Value(venue.VenuePorts.IsUp) + Value(venue.VenuePorts.SoldBase)
                + Value(venue.VenuePorts.SpentQuote) + Value(venue.VenuePorts.Volume));
            Assert.Equal(12, Value(venue.OrderBook.TimeWithoutQuotes));
            Assert.Equal(Price, Value(venue.VenuePorts.Spot), 1e-9);
        }
    }

    [Fact]
    public void A_change_of_numeraire_rescales_only_the_dollar_amounts()
    {
        // Double all prices and all dollar parameters.
        var plain = new Parameters();
        var twice = plain with
        {
            Liquidity = new(100e6),
            Users = new() { TradeSize = new(2000), Excitation = new(0.6) },
        };
        var (original, first) = Make(plain);
        var (doubled, second) = Make(twice);
        second.Set(doubled.VenuePorts.MarketPrice, 2 * Price).Start();
        first.Set(original.VenuePorts.Sell, 20).Set(original.VenuePorts.MarketVolatility, 2).Step(50);
        second.Set(doubled.VenuePorts.Sell, 20).Set(doubled.VenuePorts.MarketVolatility, 2).Step(50);
        foreach (var (a, b) in new (Lane, Lane)[]
        {
            (original.VenuePorts.Proceeds, doubled.VenuePorts.Proceeds),
            (original.OrderBook.Depth100, doubled.OrderBook.Depth100),
            (original.VenuePorts.ReserveQuote, doubled.VenuePorts.ReserveQuote),
            (original.VenuePorts.Spot, doubled.VenuePorts.Spot),
            (original.VenuePorts.Volume, doubled.VenuePorts.Volume),
        })
        {
            Assert.Equal(2 * Value(a), Value(b), 1e-9 * Value(b));
        }

        Assert.Equal(Value(original.VenuePorts.SoldBase), Value(doubled.VenuePorts.SoldBase), 1e-9);
        Assert.Equal(Value(original.VenuePorts.Slippage), Value(doubled.VenuePorts.Slippage), 1e-9);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        Assert.Equal([12436.824257785051, 24291995.219598286], After(new()));
        Assert.Equal([12440.049960288619, 24257613.389189374],
            After(new() { Mode = BookMode.Shape, DepthPower = new(1.7) }));

        static double[] After(Parameters p)
        {
            var (venue, harness) = Make(p);
            harness.Step(100, tick =>
                harness.Set(venue.VenuePorts.MarketPrice, Price + tick % 7).Set(venue.VenuePorts.Sell, tick));
            return [Value(venue.VenuePorts.ReserveBase), Value(venue.VenuePorts.ReserveQuote)];
        }
    }

    internal static double QuoteWeight() => new QuoteGrid(Quiet, isAsk: false).Weight[0];

    internal static BookLevel[] Levels(Lane<Token> lane, OrderBookVenue venue, bool isAsk)
    {
        var grid = new QuoteGrid(Quiet, isAsk);
        var top = Value(venue.OrderBook.MarketMakers.Anchor) * (isAsk ? 1 + 0.0001 : 1 - 0.0001);
        return [.. Enumerable.Range(0, grid.Levels)
            .Select(j => new BookLevel(top * grid.Factor[j], lane[j, 0][0]))];
    }

    internal static (OrderBookVenue Venue, Harness Harness) Make(Parameters p, int paths = 8, double seconds = 12)
    {
        var venue = new OrderBookVenue(p);
        var harness = new Harness(venue, paths, seconds);
        harness.Set(venue.VenuePorts.MarketPrice, Price).Set(venue.VenuePorts.MarketVolatility, 0.5);
        harness.Set(venue.VenuePorts.ChainIsUp, 1).Set(venue.OrderBook.SequencerIsUp, 1).Start();
        return (venue, harness);
    }

    internal static double Value(Lane lane) => lane.Span[0];
}
