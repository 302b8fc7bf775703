using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Tests.Parts.Trading;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Venues;

/// <content>Tests of the venue's pool.</content>
public partial class HybridVenueTests
{
    [Fact]
    public void Arbitrage_happens_only_if_it_covers_its_gas_and_the_loss_is_recorded()
    {
        var trade = ConstantProduct.ArbitrageTo(2500.0, 5e6, 0.9995, 1.02 * Price);
        foreach (var (gas, acts) in new[] { (trade.Profit[0] * 0.999, true), (trade.Profit[0] * 1.001, false) })
        {
            var (venue, harness) = Make(Quiet with { ArbitrageGas = new(1e6), HalfSpread = new(0.05) });
            harness.Set(venue.OrderBook.SequencerIsUp, 0).Set(venue.GasCost.GasPrice, 1e3)
                .Set(venue.GasCost.NativePrice, gas);
            harness.Set(venue.VenuePorts.MarketPrice, 1.02 * Price).Step();
            Assert.Equal(acts, Value(venue.PoolQuote) > 5e6);
            var fee = trade.QuoteIn[0] * 0.0005;
            Assert.Equal(acts ? trade.Profit[0] + fee : 0, Value(venue.AmmLvr), 1e-6 * trade.Profit[0]);
            Assert.Equal(acts ? -trade.Profit[0] : 0, Value(venue.AmmProfit), 1e-6 * trade.Profit[0]);
        }
    }

    // A pool with no fee that is arbitraged in every tick of h years loses the share 1 - exp(-volatility^2 * h / 8) of
    // its value on average.
    [Fact]
    public void Loss_versus_rebalancing_matches_the_closed_form()
    {
        const int Paths = 20_000;
        const double Sigma = 0.8;
        const double Seconds = 86_400;
        var p = Quiet with { AmmCapital = new(1), AmmFee = new(0) };
        var (venue, harness) = Make(p, Paths, Seconds);
        harness.ApplyRandomMove(venue.VenuePorts, Sigma, Seconds);
        harness.Step();
        var expected = 50e6 * ArbitrageLoss.ExpectedLoss(Sigma, Seconds / Tick.SecondsPerYear);
        AssertMean(expected, venue.AmmLvr.Span.ToArray());
    }

    [Fact]
    public void The_uncrossing_profit_goes_to_the_configured_recipient()
    {
        var (protocol, first) = Make(Quiet with { UncrossBeneficiary = HybridVenue.UncrossBeneficiary.Protocol });
        var (searchers, second) = Make(Quiet with { UncrossBeneficiary = HybridVenue.UncrossBeneficiary.Searchers });
        first.Set(protocol.VenuePorts.MarketPrice, 1.01 * Price).Step();
        second.Set(searchers.VenuePorts.MarketPrice, 1.01 * Price).Step();
        Assert.True(Value(protocol.UncrossProfit) > 0);
        Assert.Equal(Value(protocol.UncrossProfit), Value(protocol.AmmFees) - Value(searchers.AmmFees), 1e-6);
    }

    // A long tick divides the orders by the depth at 1 % instead of by the marginal price, so it is not exact.
    [Theory]
    [InlineData(0.2, 1000)]
    [InlineData(0.99, 100)]
    public void A_steady_sale_costs_about_as_much_in_one_long_tick_as_block_by_block(double poolShare, double perBlock)
    {
        const int Blocks = 50;

        double GetDiscount(int blocksPerTick)
        {
            var p = Quiet with { AmmCapital = new(poolShare), MakerLatency = new(0), ArbitrageGas = new(0) };
            var (venue, harness) = Make(p, seconds: 12 * blocksPerTick);
            var proceeds = 0.0;
            for (var block = 0; block < Blocks; block += blocksPerTick)
            {
                harness.Set(venue.VenuePorts.Sell, blocksPerTick * perBlock);
                harness.Set(venue.VenuePorts.OrderTiming.SellSteady, (blocksPerTick - 1) * perBlock).Step();
                proceeds += Value(venue.VenuePorts.Proceeds);
            }

            return 1 - proceeds / (Blocks * perBlock * Price);
        }

        Assert.InRange(GetDiscount(Blocks) / GetDiscount(1), 0.9, 1.1);
    }

    [Fact]
    public void A_concentrated_pool_is_deeper_until_it_is_exhausted()
    {
        var (flat, _) = Make(Quiet with { AmmCapital = new(1) });
        var (concentrated, harness) = Make(Quiet with { AmmCapital = new(1), Concentration = new(20) });
        Assert.Equal(20, concentrated.VenuePorts.SellDepths.Row(2)[0] / flat.VenuePorts.SellDepths.Row(2)[0], 1e-6);
        harness.DisableArbitrage(concentrated).Set(concentrated.VenuePorts.Sell, 1e6).Step();
        Assert.Equal(0, Value(concentrated.PoolQuote), 1e-6);
        Assert.True(Value(concentrated.VenuePorts.SoldBase) < 20_000);
        Assert.Equal(12, Value(concentrated.OrderBook.TimeWithoutQuotes));
        harness.Set(concentrated.VenuePorts.Sell, 0).Set(concentrated.VenuePorts.Buy, 1e5).Step();
        Assert.InRange(Value(concentrated.VenuePorts.AverageBuyPrice), Price * 0.95 * 0.95, Price * 0.95);
    }

    // A huge order pushes the price of a pool worth a few cents to an extreme, and arbitrage restores it.
    [Fact]
    public void A_pool_returns_to_the_market_price_after_a_huge_order()
    {
        var p = Quiet with { Liquidity = new(1000), AmmCapital = new(1e-4), MakerLatency = new(0) };
        foreach (var isSell in new[] { true, false })
        {
            var (venue, harness) = Make(p);
            var product = PoolInvariant(venue);
            harness.Set(isSell ? venue.VenuePorts.Sell : venue.VenuePorts.Buy, isSell ? 1e12 : 1e15).Step();
            Assert.InRange(Value(venue.PoolQuote) / Value(venue.PoolBase), 0.999 * Price, 1.001 * Price);
            Assert.Equal(product, PoolInvariant(venue), 1e-2 * product);
            Assert.True(double.IsFinite(Value(venue.VenuePorts.Spot)));
        }
    }

    [Fact]
    public void Pool_liquidity_follows_the_multiplier_with_the_configured_exponent()
    {
        var (venue, harness) = Make(Quiet with { AmmLiquidityElasticity = new(0.5) });
        harness.Set(venue.VenuePorts.LiquidityMultiple, 0.04).Step();
        Assert.Equal(0.2 * 0.2 * 25e6, Value(venue.PoolQuote), 1e-3);
        harness.Set(venue.VenuePorts.LiquidityMultiple, 1).Step();
        Assert.Equal(0.2 * 25e6, Value(venue.PoolQuote), 1e-3);
    }
}
