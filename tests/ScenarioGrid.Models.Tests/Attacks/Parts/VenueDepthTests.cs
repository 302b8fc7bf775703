using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Parts.Trading;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Attacks.TwapManipulationTests;
using LiquidityLadder = ScenarioGrid.Models.Formulas.Routing.LiquidityLadder;

namespace ScenarioGrid.Models.Tests.Attacks.Parts;

/// <summary>Tests of the cost of moving the spot price, for constant-product pools and for depth ladders.</summary>
public class VenueDepthTests
{
    /// <summary>
    /// The pool holds 1000 tokens and 2M USD. At four times the price, it holds twice the quote and half the base.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_fourfold_push_needs_the_whole_reserve_value_and_loses_half_of_it(bool isLadder)
    {
        var (sender, _) = OrdersTests.Open(1000, isLadder);
        var venue = new VenueDepth(
            sender.Sales, sender.Purchases, hasNoArbitrage: false, 0, new Vec[VenueDepth.MemorySize]);
        var up = venue.ComputePush(Price, 4);
        var down = venue.ComputePush(Price, 0.25);
        Assert.Equal([2e6, 1e6, 1e6], new[] { up.In, up.Out, up.Loss }.Select(v => Math.Round(v[0], 3)));
        Assert.Equal([2e6, 1e6, 1e6], new[] { down.In, down.Out, down.Loss }.Select(v => Math.Round(v[0], 3)));
    }

    /// <summary>
    /// The market price is 10 % away. Arbitrageurs stop at the edge of the fee band, 30 bps short of it.
    /// </summary>
    [Theory]
    [InlineData(false, 2200 * 0.997)]
    [InlineData(true, 2000)]
    public void The_spot_moves_to_the_market_price_only_with_arbitrage(bool hasNoArbitrage, double expected)
    {
        var (sender, _) = OrdersTests.Open(1000);
        var venue = new VenueDepth(sender.Sales, sender.Purchases, hasNoArbitrage, 0, memory: default);
        Assert.Equal(expected, venue.AfterArbitrage(2200)[0], 1e-9);
        Assert.Equal(hasNoArbitrage ? 0 : 1, venue.BuyTo(2200).QuoteIn[0] > 0 ? 1 : 0);
    }

    // The ladder of a constant-product pool reproduces the pool exactly for moves of up to 10 %.
    [Fact]
    public void An_upward_push_costs_the_same_on_a_pool_and_on_its_ladder() =>
        Gen.Select(Gen.Double[1.001, 1.09], Gen.Double[0, 0.01], Gen.Double[-0.05, 0.05]).Sample((multiple, fee, off) =>
        {
            double[] Costs(bool ladder)
            {
                var (attack, harness) = Open(multiple, fee);
                SetPool(harness, attack, 1000, 1000 * Price * (1 + off), ladder);
                harness.Start().Step();
                return [Value(attack.SpotManipulation.Trader.Purchases.Order), Value(attack.PotentialGain)];
            }

            var plain = Costs(false);
            var laddered = Costs(true);
            Assert.Equal(plain[1], laddered[1], 1e-9 * plain[1]);

            // The pool adds the fees on the way from the spot price to the target to its reserves. The ladder ignores
            // this.
            var moved = 1000 * Price * (Math.Abs(off) + multiple - 1);
            Assert.Equal(plain[0], laddered[0], 1e-6 + (fee + 1e-9) * moved);
        }, iter: 100);

    [Fact]
    public void The_price_rises_at_no_cost_beyond_the_last_liquidity()
    {
        double Cost(double multiple)
        {
            var (attack, harness) = Open(multiple);
            var trader = attack.SpotManipulation.Trader;
            harness.Set(trader.Sales.Spot, Price).Set(trader.Sales.HasLadder, 1);
            harness.Set(trader.Sales.Reserve, 500).Set(trader.Purchases.Reserve, 1e6);
            harness.Set(trader.Purchases.Depths, 1e5).Start().Step();
            return Value(attack.ExpectedCost);
        }

        Assert.Equal(Cost(1.01), Cost(100), 1e-6);
        Assert.True(Cost(1.0005 + 1e-9) < Cost(1.01));
    }

    [Fact]
    public void A_downward_push_costs_the_same_on_a_pool_and_on_its_ladder() =>
        Gen.Select(Gen.Double[0.92, 0.999], Gen.Double[0, 0.01]).Sample((multiple, fee) =>
        {
            double[] Costs(bool ladder)
            {
                var (attack, harness) = Open(multiple, fee);
                SetPool(harness, attack, 1000, 1000 * Price, ladder);
                harness.Start().Step();
                return [Value(attack.SpotManipulation.Trader.Sales.Order), Value(attack.ExpectedCost)];
            }

            var plain = Costs(false);
            var laddered = Costs(true);
            Assert.Equal(plain[0], laddered[0], 1e-6 + (fee + 1e-9) * 1000 * (1 - multiple));
            Assert.Equal(plain[1], laddered[1], 1e-6 * plain[1] + 1e-6);
        }, iter: 100);

    // The range ends 22 % above and 18 % below the price on which it is centred. There is little liquidity beyond it,
    // so further moves are almost free.
    [Theory]
    [InlineData(2, 5.3e6)]
    [InlineData(5.4, 8.5e6)]
    [InlineData(0.5, 5.3e6)]
    [InlineData(0.15, 9.6e6)]
    public void The_estimated_cost_for_concentrated_liquidity_matches_the_simulated_pool(double multiple, double loss)
    {
        var parameters = VenueParts.WithoutBackgroundActivity(new ConcentratedLiquidityVenue.Parameters
        {
            Range = new(0.2), Fee = new(0), ArbitrageTiming = ArbitrageTiming.NextTick, RefillTime = new(0),
        });
        var (venue, pool) = VenueParts.Open(new ConcentratedLiquidityVenue(parameters));
        var ports = venue.VenuePorts;
        var (attack, harness) = Open(multiple, unwindImpact: 1e-4);
        harness.Connect("target/venue|venues", venue).Start().Step();
        pool.Step();
        Assert.Equal(multiple * Price, Value(ports.Spot), 1e-9 * multiple * Price);
        var spent = Value(ports.SpentQuote) - Value(ports.Proceeds);
        var paid = spent + Price * (Value(ports.SoldBase) - Value(ports.BoughtBase));
        Assert.Equal(loss, paid, 0.02 * loss);
        Assert.Equal(paid, Value(attack.ExpectedCost), 1e-3 * paid);
    }

    [Theory]
    [InlineData(1.1)]
    [InlineData(2)]
    [InlineData(5.4)]
    [InlineData(0.5)]
    [InlineData(0.15)]
    public void Slower_arbitrage_makes_a_concentrated_pool_cheaper_to_manipulate(double multiple)
    {
        double GetCost(double refillTime)
        {
            var parameters = VenueParts.WithoutBackgroundActivity(new ConcentratedLiquidityVenue.Parameters
            {
                Range = new(0.2), ArbitrageTiming = ArbitrageTiming.NextTick, RefillTime = new(refillTime),
            });
            var (venue, _) = VenueParts.Open(new ConcentratedLiquidityVenue(parameters with { Fee = new(0) }));
            var (attack, harness) = Open(multiple, unwindImpact: 1e-4);
            harness.Connect("target/venue|venues", venue).Start().Step();
            return Value(attack.ExpectedCost);
        }

        // Arbitrageurs reverse a fifth of the push, which is its most expensive part.
        Assert.InRange(GetCost(refillTime: 60) / GetCost(refillTime: 0), 0.2, 0.8);
    }

    /// <summary>Creates an attack that holds the spot price for the single block of its oracle's window.</summary>
    private static (TwapManipulation Attack, Harness Harness) Open(
        double multiple, double fee = 0, double unwindImpact = 0.01)
    {
        var attack = new TwapManipulation(Unconditional with
        {
            Push = Unconditional.Push with { HoldTime = new(12), UnwindImpact = new(unwindImpact) },
            TargetMultiple = new(multiple), Exposure = new(1000),
        });
        var harness = new Harness(attack);
        var push = attack.SpotManipulation;
        harness.Set(attack.OracleWindow, 12).Set(attack.OracleAveraging, 1).Set(attack.OraclePrice, Price);
        harness.Set(attack.MarketPrice, Price).Set(push.ArbitrageLag, 1);
        harness.Set(push.Trader.Sales.Latency, 1).Set(push.Trader.Sales.IsUp, 1).Set(push.Trader.Sales.Fee, fee);
        return (attack, harness);
    }

    private static void SetPool(
        Harness harness, TwapManipulation attack, double baseReserve, double quoteReserve, bool ladder)
    {
        var sales = attack.SpotManipulation.Trader.Sales;
        var purchases = attack.SpotManipulation.Trader.Purchases;
        harness.Set(sales.Reserve, baseReserve).Set(purchases.Reserve, quoteReserve);
        harness.Set(sales.Spot, quoteReserve / baseReserve).Set(sales.HasLadder, ladder ? 1 : 0);
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            harness.Set(sales.Depths, point, baseReserve * (LiquidityLadder.SellRoots[point] - 1));
            harness.Set(purchases.Depths, point, quoteReserve * (LiquidityLadder.BuyRoots[point] - 1));
        }
    }
}
