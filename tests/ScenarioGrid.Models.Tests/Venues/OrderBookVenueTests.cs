using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;
using ScenarioGrid.Models.Venues;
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
            harness.Set(venue.Exchange.LiquidityMultiple, multiple).Step(200).Set(venue.Exchange.Sell, 200).Step();
            Assert.True(Value(venue.Exchange.Slippage) > before,
                $"{multiple}: {Value(venue.Exchange.Slippage)} after {before}");
            before = Value(venue.Exchange.Slippage);
        }
    }

    [Fact]
    public void Nothing_trades_while_the_sequencer_or_the_chain_is_down()
    {
        foreach (var isChain in new[] { false, true })
        {
            var (venue, harness) = Make(new());
            harness.Set(isChain ? venue.Exchange.ChainIsUp : venue.OrderBook.SequencerIsUp, 0);
            harness.Set(venue.Exchange.Sell, 5).Set(venue.Exchange.Buy, 5).Step(3);
            Assert.Equal(0, Value(venue.Exchange.IsUp) + Value(venue.Exchange.SoldBase)
                + Value(venue.Exchange.SpentQuote) + Value(venue.Exchange.Volume));
            Assert.Equal(12, Value(venue.OrderBook.TimeWithoutQuotes));
            Assert.Equal(Price, Value(venue.Exchange.Spot), 1e-9);
        }
    }

    [Fact]
    public void A_change_of_numeraire_rescales_only_the_dollar_amounts()
    {
        // Double all prices and all dollar parameters.
        var plain = new Parameters();
        var twice = plain with
        {
            Liquidity = new(100e6), TrackedSize = new(200), SizeSmall = new(20_000), SizeLarge = new(500_000),
            Users = new() { TradeSize = new(2000), Excitation = new(0.6) },
        };
        var (one, first) = Make(plain);
        var (two, second) = Make(twice);
        second.Set(two.Exchange.MarketPrice, 2 * Price).Start();
        first.Set(one.Exchange.Sell, 20).Set(one.Exchange.MarketVolatility, 2).Step(50);
        second.Set(two.Exchange.Sell, 20).Set(two.Exchange.MarketVolatility, 2).Step(50);
        foreach (var (a, b) in new (Lane, Lane)[]
        {
            (one.Exchange.Proceeds, two.Exchange.Proceeds), (one.OrderBook.Depth100, two.OrderBook.Depth100),
                (one.Exchange.ReserveQuote, two.Exchange.ReserveQuote),
            (one.Exchange.Spot, two.Exchange.Spot), (one.Exchange.Volume, two.Exchange.Volume),
        })
        {
            Assert.Equal(2 * Value(a), Value(b), 1e-9 * Value(b));
        }

        Assert.Equal(Value(one.Exchange.SoldBase), Value(two.Exchange.SoldBase), 1e-9);
        Assert.Equal(Value(one.Exchange.Slippage), Value(two.Exchange.Slippage), 1e-9);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        Assert.Equal([12436.930733050018, 24250242.659980554, 0.0014616558876941943], After(new()));
        Assert.Equal([12440.049960288619, 24257613.389189374, 0.00099021467267993292],
            After(new() { Mode = BookMode.Shape, DepthPower = new(1.7) }));

        static double[] After(Parameters p)
        {
            var (venue, harness) = Make(p);
            harness.Step(100, tick =>
                harness.Set(venue.Exchange.MarketPrice, Price + tick % 7).Set(venue.Exchange.Sell, tick));
            return [Value(venue.Exchange.ReserveBase), Value(venue.Exchange.ReserveQuote),
                Value(venue.OrderBook.SpreadsPaid.EffectiveHalfSpreadMedium)];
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
        harness.Set(venue.Exchange.MarketPrice, Price).Set(venue.Exchange.MarketVolatility, 0.5);
        harness.Set(venue.Exchange.ChainIsUp, 1).Set(venue.OrderBook.SequencerIsUp, 1).Start();
        return (venue, harness);
    }

    internal static double Value(Lane lane) => lane.Span[0];
}
