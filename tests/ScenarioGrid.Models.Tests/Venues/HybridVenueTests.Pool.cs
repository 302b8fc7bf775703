using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Tests.Parts.Trading;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;

namespace ScenarioGrid.Models.Tests.Venues;

/// <content>The pool beside the book.</content>
public partial class HybridVenueTests
{
    [Fact]
    public void Arbitrage_waits_until_it_pays_for_its_gas_and_books_the_loss()
    {
        var trade = ConstantProduct.ArbitrageTo(2500.0, 5e6, 0.9995, 1.02 * Price);
        foreach (var (gas, acts) in new[] { (trade.Profit[0] * 0.999, true), (trade.Profit[0] * 1.001, false) })
        {
            var (venue, harness) = Make(Quiet with { ArbitrageGas = new(1e6), HalfSpread = new(0.05) });
            harness.Set(venue.OrderBook.SequencerIsUp, 0).Set(venue.GasBill.GasPrice, 1e3)
                .Set(venue.GasBill.NativePrice, gas);
            harness.Set(venue.Exchange.MarketPrice, 1.02 * Price).Step();
            Assert.Equal(acts, Value(venue.PoolQuote) > 5e6);
            var fee = trade.QuoteIn[0] * 0.0005;
            Assert.Equal(acts ? trade.Profit[0] + fee : 0, Value(venue.AmmLvr), 1e-6 * trade.Profit[0]);
            Assert.Equal(acts ? -trade.Profit[0] : 0, Value(venue.AmmProfit), 1e-6 * trade.Profit[0]);
        }
    }

    // A34 for the pool of the hybrid: without a fee, arbitraged each step, it loses V (1 - exp(-sigma^2 dt/8)).
    [Fact]
    public void Loss_versus_rebalancing_is_that_of_the_closed_form()
    {
        const int Paths = 20_000;
        const double Sigma = 0.8, Seconds = 86_400;
        var p = Quiet with { AmmCapital = new(1), AmmFee = new(0) };
        var (venue, harness) = Make(p, Paths, Seconds);
        harness.Shake(venue.Exchange, Sigma, Seconds);
        harness.Step();
        var expected = 50e6 * ArbitrageLoss.ExpectedLoss(Sigma, Seconds / Tick.YearSeconds);
        AssertMean(expected, venue.AmmLvr.Span.ToArray());
    }

    [Fact]
    public void Gain_between_book_and_pool_goes_where_it_is_sent()
    {
        var (kept, first) = Make(Quiet with { UncrossGain = HybridVenue.Gain.Protocol });
        var (lost, second) = Make(Quiet with { UncrossGain = HybridVenue.Gain.Searchers });
        first.Set(kept.Exchange.MarketPrice, 1.01 * Price).Step();
        second.Set(lost.Exchange.MarketPrice, 1.01 * Price).Step();
        Assert.True(Value(kept.UncrossProfit) > 0);
        Assert.Equal(Value(kept.UncrossProfit), Value(kept.AmmFees) - Value(lost.AmmFees), 1e-6);
    }

    [Fact]
    public void Concentrated_capital_is_deep_until_it_is_spent()
    {
        var (flat, _) = Make(Quiet with { AmmCapital = new(1) });
        var (sharp, harness) = Make(Quiet with { AmmCapital = new(1), Concentration = new(20) });
        Assert.Equal(20, sharp.Exchange.SellDepths.Row(2)[0] / flat.Exchange.SellDepths.Row(2)[0], 1e-6);
        harness.Set(sharp.ArbitrageOff(), 1e9).Set(sharp.Exchange.Sell, 1e6).Step();
        Assert.Equal(0, Value(sharp.PoolQuote), 1e-6);
        Assert.True(Value(sharp.Exchange.SoldBase) < 20_000);
        Assert.Equal(12, Value(sharp.OrderBook.TimeWithoutQuotes));
        harness.Set(sharp.Exchange.Sell, 0).Set(sharp.Exchange.Buy, 1e5).Step();
        Assert.InRange(Value(sharp.Exchange.AverageBuyPrice), Price * 0.95 * 0.95, Price * 0.95);
    }

    // Ten coins in a pool of cents: its price falls to nothing, and arbitrage brings it back.
    [Fact]
    public void A_pool_that_a_huge_order_swept_comes_back_to_the_market()
    {
        var p = Quiet with { Liquidity = new(1000), AmmCapital = new(1e-4), MakerLatency = new(0) };
        foreach (var isSell in new[] { true, false })
        {
            var (venue, harness) = Make(p);
            var product = Product(venue);
            harness.Set(isSell ? venue.Exchange.Sell : venue.Exchange.Buy, isSell ? 1e12 : 1e15).Step();
            Assert.InRange(Value(venue.PoolQuote) / Value(venue.PoolBase), 0.999 * Price, 1.001 * Price);
            Assert.Equal(product, Product(venue), 1e-2 * product);
            Assert.True(double.IsFinite(Value(venue.Exchange.Spot)));
        }
    }

    [Fact]
    public void Providers_follow_the_makers_as_far_as_they_are_told()
    {
        var (venue, harness) = Make(Quiet with { AmmFlight = new(0.5) });
        harness.Set(venue.Exchange.LiquidityMultiple, 0.04).Step();
        Assert.Equal(0.2 * 0.2 * 25e6, Value(venue.PoolQuote), 1e-3);
        harness.Set(venue.Exchange.LiquidityMultiple, 1).Step();
        Assert.Equal(0.2 * 25e6, Value(venue.PoolQuote), 1e-3);
    }
}
