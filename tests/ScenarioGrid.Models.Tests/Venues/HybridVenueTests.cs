using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;
using Parameters = ScenarioGrid.Models.Venues.HybridVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Venues;

/// <summary>
/// Tests on the default venue, which has 25M USD (12,500 tokens) on each side. A fifth of that is in the pool, whose
/// fee of 5 bps leaves 0.9995 of an input.
/// </summary>
public partial class HybridVenueTests
{
    internal const double Price = 2000;

    /// <summary>
    /// Parameters without noise traders, taker fees or settlement failures, so that only orders, market makers and
    /// arbitrage move the venue.
    /// </summary>
    internal static readonly Parameters Quiet = new()
    {
        Turnover = new(0), TakerFee = new(0), SettlementFailure = new(0), SettlementLatency = new(0),
    };

    [Fact]
    public void An_order_is_filled_across_book_and_pool_at_the_best_marginal_price() =>
        Gen.Select(Gen.Double[1, 20_000], Gen.Double[0, 1], Gen.Bool).Sample((amount, share, isSell) =>
        {
            var p = Quiet with { AmmCapital = new(share), MakerLatency = new(0) };
            var (venue, harness) = Make(p);
            var levels = Levels(p, venue, isAsk: !isSell);
            var pool = LiquidityCurve.ConstantProduct(
                Math.Max(Value(venue.PoolBase), 1e-9), Math.Max(Value(venue.PoolQuote), 2e-6), 0.9995);
            harness.DisableArbitrage(venue);
            if (isSell)
            {
                var fill = HybridMatch.Sell(amount, pool, levels);
                harness.Set(venue.VenuePorts.Sell, amount).Step();
                Assert.Equal(fill.Value, Value(venue.VenuePorts.Proceeds), 1e-8 * fill.Value);
            }
            else
            {
                var fill = HybridMatch.Buy(Math.Min(amount, 0.2 * 25_000), pool, levels);
                harness.Set(venue.VenuePorts.Buy, fill.Value).Step();
                Assert.Equal(
                    fill.Book + fill.Curve, Value(venue.VenuePorts.BoughtBase), 1e-8 * (fill.Book + fill.Curve));
            }

            Assert.Equal(0, Value(venue.OrderBook.TradeThroughs));
        }, iter: 300);

    [Fact]
    public void Execution_is_never_worse_than_with_book_or_pool_alone() =>
        Gen.Select(Gen.Double[1, 5000], Gen.Double[0.05, 0.95], Gen.Double[0.02, 2]).Sample((sell, share, multiple) =>
        {
            // Compare with the same book alone and with the same pool alone.
            var both = Proceeds(share, 50e6);
            var book = Proceeds(0, (1 - share) * 50e6);
            var pool = Proceeds(1, share * 50e6);
            Assert.True(both >= book * (1 - 1e-12) && both >= pool * (1 - 1e-12), $"{both} {book} {pool}");

            double Proceeds(double capital, double liquidity)
            {
                var (venue, harness) = Make(Quiet with
                {
                    AmmCapital = new(capital), Liquidity = new(liquidity), WithdrawalRate = new(1e6),
                    RefillHalfLife = new(0.01),
                });
                harness.Set(venue.VenuePorts.LiquidityMultiple, multiple).Step(50).Set(venue.VenuePorts.Sell, sell)
                    .Step();
                return Value(venue.VenuePorts.Proceeds);
            }
        }, iter: 100);

    [Fact]
    [Trait("Length", "Long")]
    public void Value_is_conserved_and_the_invariant_never_falls() =>
        Gen.Select(Gen.Double[0.05, 1], Gen.Double[1, 20], Gen.Double[0.01, 0.2], Gen.Int[0, 2]).Sample(
            (share, concentration, swing, matching) =>
            {
                var p = new Parameters
                {
                    AmmCapital = new(share), Concentration = new(concentration), Matching = (Matching)matching,
                    MakerLatency = new(5),
                };
                AssertInvariantNeverFalls(p, swing);
            }, iter: 30);

    [Fact]
    public void The_book_never_stays_crossed_with_the_pool() => Gen.Double[0.9, 1.1].Sample(move =>
    {
        var (venue, harness) = Make(Quiet with { MakerLatency = new(0) });
        harness.DisableArbitrage(venue).Set(venue.VenuePorts.MarketPrice, move * Price).Step();
        var bid = 0.9995 * Spot(venue);
        var ask = Spot(venue) / 0.9995;

        // The book is quoted at the market price. The pool has traded until no remaining level crosses its price.
        var asks = Levels(Quiet, venue, isAsk: true).FirstOrDefault(l => l.Size > 1e-9, new BookLevel(1e9, 1));
        var bids = Levels(Quiet, venue, isAsk: false).FirstOrDefault(l => l.Size > 1e-9, new BookLevel(0, 1));
        Assert.True(bid <= asks.Price * (1 + 1e-9) && ask >= bids.Price * (1 - 1e-9));
        Assert.True(bids.Price < asks.Price);
        Assert.True(Value(venue.UncrossProfit) >= 0);
        Assert.True(Math.Abs(move - 1) < 0.001 || Value(venue.UncrossProfit) > 0);
    });

    [Fact]
    public void The_pool_keeps_trading_while_the_sequencer_is_down()
    {
        var (venue, harness) = Make(Quiet);
        harness.DisableArbitrage(venue).Set(venue.OrderBook.SequencerIsUp, 0).Set(venue.VenuePorts.Sell, 100)
            .Step();
        var paid = ConstantProduct.AmountOut(input: 100, reserveIn: 0.2 * 12_500, 0.2 * 25e6, gamma: 0.9995)[0];
        Assert.Equal(1, Value(venue.VenuePorts.IsUp));
        Assert.Equal(paid, Value(venue.VenuePorts.Proceeds), 1e-9 * paid);
        Assert.Equal(1, Value(venue.AmmShare));
        var mid = 0.5 * Price * (0.9995 + 1 / 0.9995);
        Assert.Equal(1 - paid / 100 / mid, Value(venue.VenuePorts.Slippage), 1e-9);
        Assert.Equal(0, Value(venue.OrderBook.TimeWithoutQuotes));

        var (up, second) = Make(Quiet);
        second.Set(up.VenuePorts.Sell, 100).Step();
        Assert.True(Value(venue.VenuePorts.Slippage) > 20 * Value(up.VenuePorts.Slippage));
    }

    [Fact]
    public void Nothing_trades_while_the_chain_is_down()
    {
        var (venue, harness) = Make(new());
        harness.Set(venue.VenuePorts.ChainIsUp, 0).Set(venue.VenuePorts.Sell, 5);
        harness.Set(venue.VenuePorts.MarketPrice, 0.9 * Price).Step(3);
        Assert.Equal(0, Value(venue.VenuePorts.IsUp) + Value(venue.VenuePorts.SoldBase) + Value(venue.AmmLvr)
            + Value(venue.UncrossProfit));
        Assert.Equal(12, Value(venue.OrderBook.TimeWithoutQuotes));
    }

    [Fact]
    public void The_pool_fills_a_larger_share_when_market_makers_withdraw()
    {
        var before = -1.0;
        foreach (var multiple in new[] { 1, 0.5, 0.1, 0.02 })
        {
            var (venue, harness) = Make(Quiet with { WithdrawalRate = new(1e6), RefillHalfLife = new(0.01) });
            harness.Set(venue.VenuePorts.LiquidityMultiple, multiple).Step(50).Set(venue.VenuePorts.Sell, 500).Step();
            Assert.True(Value(venue.AmmShare) > before, $"{multiple}");
            before = Value(venue.AmmShare);
        }
    }

    // Reducing the depth to 2 % multiplies the slippage of a liquidation by more than 20.
    [Fact]
    public void The_shock_of_october_2025_multiplies_slippage_by_more_than_20()
    {
        Assert.True(Slippage(0.02) > 20 * Slippage(1), $"{Slippage(0.02)} against {Slippage(1)}");

        static double Slippage(double multiple)
        {
            var (venue, harness) = Make(Quiet with { WithdrawalRate = new(1e6), RefillHalfLife = new(0.01) });
            harness.Set(venue.VenuePorts.LiquidityMultiple, multiple).Step(50).Set(venue.VenuePorts.Sell, 1000).Step();
            return Value(venue.VenuePorts.Slippage);
        }
    }

    [Fact]
    public void Capital_provides_less_depth_in_the_pool_than_in_the_book()
    {
        var before = 0.0;
        foreach (var share in new[] { 0, 0.2, 0.5, 0.8, 1 })
        {
            var (venue, _) = Make(Quiet with { AmmCapital = new(share) });
            Assert.True(Value(venue.OrderBook.CapitalPerDepth) > before);
            before = Value(venue.OrderBook.CapitalPerDepth);
        }

        // Constant product: depth at 100 bps is (1/sqrt(.99) - 1) of one reserve and (sqrt(1.01) - 1) of the other.
        var perSide = (1 / Math.Sqrt(0.99) - 1) * 0.5 + (Math.Sqrt(1.01) - 1) * 0.5;
        Assert.Equal(1 / perSide, before, 0.06 / perSide);
    }

    [Fact]
    public void A_hybrid_venue_without_pool_capital_matches_the_order_book_venue()
    {
        var (hybrid, first) = Make(new Parameters { AmmCapital = new(0) });
        var book = new OrderBookVenue(new OrderBookVenue.Parameters());
        var second = new Harness(book);
        second.Set(book.VenuePorts.MarketPrice, Price).Set(book.VenuePorts.MarketVolatility, 0.5);
        second.Set(book.VenuePorts.ChainIsUp, 1);
        second.Set(book.OrderBook.SequencerIsUp, 1).Start();

        // The two venues use different random streams, so noise trades are excluded from the comparison.
        first.Set(hybrid.VenuePorts.Sell, 50).Step();
        second.Set(book.VenuePorts.Sell, 50).Step();
        Assert.Equal(Value(book.VenuePorts.Proceeds), Value(hybrid.VenuePorts.Proceeds));
        Assert.Equal(Value(book.VenuePorts.Slippage), Value(hybrid.VenuePorts.Slippage));
    }

    [Fact]
    public void Prices_do_not_depend_on_the_size_of_the_venue()
    {
        var (small, first) = Make(Quiet);
        var (large, second) = Make(Quiet with { Liquidity = new(500e6) });
        first.Set(small.VenuePorts.Sell, 300).Step(5);
        second.Set(large.VenuePorts.Sell, 3000).Step(5);
        Assert.Equal(Value(small.VenuePorts.AverageSellPrice), Value(large.VenuePorts.AverageSellPrice), 1e-9 * Price);
        var depth = Value(large.OrderBook.Depth100);
        Assert.Equal(10 * Value(small.OrderBook.Depth100), depth, 1e-9 * depth);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        Assert.Equal([12451.982099721612, 5000499.374937457, 0.63714120235061955], After(new()));
        Assert.Equal([12451.864639256924, 5000931.8926394079, 5.6673022367716044],
            After(new() { AmmQuoting = HybridVenue.Quoting.Orders, DepthPower = new(2) }));

        static double[] After(Parameters p)
        {
            var (venue, harness) = Make(p);
            harness.Step(100, tick =>
                harness.Set(venue.VenuePorts.MarketPrice, Price + tick % 7).Set(venue.VenuePorts.Sell, tick));
            return [Value(venue.VenuePorts.ReserveBase), Value(venue.PoolQuote), Value(venue.AmmLvr)];
        }
    }

    /// <summary>
    /// Runs the venue with oscillating prices and orders and with sequencer outages. Asserts that base and quote are
    /// conserved and that no order trades through a better price.
    /// </summary>
    internal static void RunWithOscillatingMarket(Parameters p, double swing, Action<HybridVenue, int> check)
    {
        var (venue, harness) = Make(p);
        BalanceChecker coins = new(venue, "base", 8);
        BalanceChecker money = new(venue, "usd", 8);
        for (var tick = 0; tick < 150; tick++)
        {
            harness.Set(venue.VenuePorts.MarketPrice, Price * (1 + swing * Math.Sin(tick / 9.0)));
            harness.Set(venue.VenuePorts.MarketVolatility, 1 + tick % 5);
            harness.Set(venue.VenuePorts.Sell, tick % 3 * 100.0 * swing);
            harness.Set(venue.VenuePorts.Buy, tick % 4 == 0 ? 5e5 : 0);
            harness.Set(venue.OrderBook.SequencerIsUp, tick % 40 > 34 ? 0 : 1).Step();
            coins.Check();
            money.Check();
            Assert.Equal(0, Value(venue.OrderBook.TradeThroughs));
            Assert.True(Value(venue.PoolBase) >= 0 && Value(venue.PoolQuote) >= 0);
            check(venue, tick);
        }
    }

    private static void AssertInvariantNeverFalls(Parameters p, double swing)
    {
        var product = PoolInvariant(Make(p).Venue);
        RunWithOscillatingMarket(p, swing, (venue, tick) =>
        {
            Assert.True(PoolInvariant(venue) >= product * (1 - 1e-13), $"tick {tick}");
            product = PoolInvariant(venue);
        });
    }

    /// <summary>Returns the average price of an order against the pool and the book, without arbitrage.</summary>
    internal static double AveragePrice(Parameters p, bool isSell, double amount)
    {
        var (venue, harness) = Make(p);
        harness.DisableArbitrage(venue);
        harness.Set(isSell ? venue.VenuePorts.Sell : venue.VenuePorts.Buy, isSell ? amount : amount * Price).Step();
        Assert.Equal(0, Value(venue.OrderBook.TradeThroughs));
        return Value(isSell ? venue.VenuePorts.AverageSellPrice : venue.VenuePorts.AverageBuyPrice);
    }

    internal static double PoolInvariant(HybridVenue venue) => (Value(venue.PoolBase) + Value(venue.VirtualBase))
        * (Value(venue.PoolQuote) + Value(venue.VirtualQuote));

    internal static double Spot(HybridVenue venue) => Value(venue.PoolQuote) / Value(venue.PoolBase);

    internal static BookLevel[] Levels(Parameters p, HybridVenue venue, bool isAsk)
    {
        var grid = new QuoteGrid(p, isAsk);
        var top = Value(venue.OrderBook.MarketMakers.Anchor) * (isAsk ? 1 + 0.0001 : 1 - 0.0001);
        var lane = isAsk ? venue.OrderBook.Asks.Sizes : venue.OrderBook.Bids.Sizes;
        return [.. Enumerable.Range(0, grid.Levels)
            .Select(j => new BookLevel(top * grid.Factor[j], lane[j, 0][0]))];
    }

    internal static (HybridVenue Venue, Harness Harness) Make(Parameters p, int paths = 8, double seconds = 12)
    {
        var venue = new HybridVenue(p);
        var harness = new Harness(venue, paths, seconds);
        harness.Set(venue.VenuePorts.MarketPrice, Price).Set(venue.VenuePorts.MarketVolatility, 0.5);
        harness.Set(venue.GasCost.NativePrice, Price);
        harness.Set(venue.VenuePorts.ChainIsUp, 1).Set(venue.OrderBook.SequencerIsUp, 1).Start();
        return (venue, harness);
    }

    internal static double Value(Lane lane) => lane.Span[0];
}

internal static class HybridVenueExtensions
{
    /// <summary>Disables arbitrage by setting a prohibitive gas price.</summary>
    public static Harness DisableArbitrage(this Harness harness, HybridVenue venue) =>
        harness.Set(venue.GasCost.GasPrice, 1e9);
}
