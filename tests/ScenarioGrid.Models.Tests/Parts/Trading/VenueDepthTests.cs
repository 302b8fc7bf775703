using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Attacks.TwapManipulationTests;
using LiquidityLadder = ScenarioGrid.Models.Formulas.Routing.LiquidityLadder;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>What a push of the spot takes of pools and of ladders.</summary>
public class VenueDepthTests
{
    /// <summary>1000 tokens and 2M USD: four times the price is twice the quote and half the base.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_push_to_four_times_the_price_takes_as_much_as_is_held_and_loses_half_of_it(bool isLadder)
    {
        var (sender, _) = OrdersTests.Open(1000, isLadder);
        var venue = new VenueDepth(
            sender.Sales, sender.Purchases, Vec.Zero > 0, 0, new Vec[VenueDepth.MemorySize]);
        var (up, down) = (venue.Move(Price, 4), venue.Move(Price, 0.25));
        Assert.Equal([2e6, 1e6, 1e6], new[] { up.In, up.Out, up.Loss }.Select(v => Math.Round(v[0], 3)));
        Assert.Equal([2e6, 1e6, 1e6], new[] { down.In, down.Out, down.Loss }.Select(v => Math.Round(v[0], 3)));
    }

    /// <summary>Arbitrageurs leave the spot at the edge of their band, 30 bps from a market 10 % away.</summary>
    [Theory]
    [InlineData(false, 2200 * 0.997)]
    [InlineData(true, 2000)]
    public void Only_arbitrageurs_take_the_spot_to_the_market(bool isIdle, double expected)
    {
        var (sender, _) = OrdersTests.Open(1000);
        var venue = new VenueDepth(sender.Sales, sender.Purchases, Vec.Zero > (isIdle ? -1 : 0), 0, default);
        Assert.Equal(expected, venue.AfterArbitrage(2200)[0], 1e-9);
        Assert.Equal(isIdle ? 0 : 1, venue.BuyTo(2200).QuoteIn[0] > 0 ? 1 : 0);
    }

    // The ladder of a constant product gives the constant product back up to its last point, 10 % away.
    [Fact]
    public void A_ladder_costs_what_the_pool_it_is_the_ladder_of_costs() =>
        Gen.Select(Gen.Double[1.001, 1.09], Gen.Double[0, 0.01], Gen.Double[-0.05, 0.05]).Sample((multiple, fee, off) =>
        {
            double[] Costs(bool ladder)
            {
                var (attack, harness) = Open(multiple, fee);
                SetPool(harness, attack, 1000, 1000 * Price * (1 + off), ladder);
                harness.Start().Step();
                return [Value(attack.SpotPush.Trader.Purchases.Order), Value(attack.Winnable)];
            }

            var (plain, laddered) = (Costs(false), Costs(true));
            Assert.Equal(plain[1], laddered[1], 1e-9 * plain[1]);

            // The reserves of the first keep the fee of all that moves them, from the spot to the target; the ladder
            // does not know of it.
            var moved = 1000 * Price * (Math.Abs(off) + multiple - 1);
            Assert.Equal(plain[0], laddered[0], 1e-6 + (fee + 1e-9) * moved);
        }, iter: 100);

    [Fact]
    public void Beyond_the_last_liquidity_the_price_rises_for_free()
    {
        double Cost(double multiple)
        {
            var (attack, harness) = Open(multiple);
            harness.Set(attack.SpotPush.Trader.Sales.Spot, Price).Set(attack.SpotPush.Trader.Sales.Curve, 1)
                .Set(attack.SpotPush.Trader.Sales.Reserve, 500).Set(attack.SpotPush.Trader.Purchases.Reserve, 1e6)
                .Set(attack.SpotPush.Trader.Purchases.Depths, 1e5).Start().Step();
            return Value(attack.ExpectedCost);
        }

        Assert.Equal(Cost(1.01), Cost(100), 1e-6);
        Assert.True(Cost(1.0005 + 1e-9) < Cost(1.01));
    }

    [Fact]
    public void A_ladder_of_a_push_down_costs_what_the_pool_costs() =>
        Gen.Select(Gen.Double[0.92, 0.999], Gen.Double[0, 0.01]).Sample((multiple, fee) =>
        {
            double[] Costs(bool ladder)
            {
                var (attack, harness) = Open(multiple, fee);
                SetPool(harness, attack, 1000, 1000 * Price, ladder);
                harness.Start().Step();
                return [Value(attack.SpotPush.Trader.Sales.Order), Value(attack.ExpectedCost)];
            }

            var (plain, laddered) = (Costs(false), Costs(true));
            Assert.Equal(plain[0], laddered[0], 1e-6 + (fee + 1e-9) * 1000 * (1 - multiple));
            Assert.Equal(plain[1], laddered[1], 1e-6 * plain[1] + 1e-6);
        }, iter: 100);

    // Ranges end 22 % above and 18 % below the anchor; beyond them little is left, and the price goes on for free.
    [Theory]
    [InlineData(2, 5.3e6)]
    [InlineData(5.4, 8.5e6)]
    [InlineData(0.5, 5.3e6)]
    [InlineData(0.15, 9.6e6)]
    public void Moving_the_price_of_concentrated_liquidity_costs_what_the_live_pool_takes(double multiple, double loss)
    {
        var (venue, pool) = VenueParts.Make(
            "concentrated", new() { Fee = new(0), ArbitrageTiming = Timing.NextTick });
        var shown = venue.Exchange;
        var (attack, harness) = Open(multiple, unwindImpact: 1e-4);
        harness.Connect("target/venue", venue).Start().Step();
        pool.Step();
        Assert.Equal(multiple * Price, Value(shown.Spot), 0.01 * multiple * Price);
        var spent = Value(shown.SpentQuote) - Value(shown.Proceeds);
        var paid = spent + Price * (Value(shown.SoldBase) - Value(shown.BoughtBase));
        Assert.Equal(loss, paid, 0.02 * loss);

        // The attacker takes what is between two points of the ladder as spread evenly.
        Assert.Equal(paid, Value(attack.ExpectedCost), 0.06 * paid);
    }

    /// <summary>An attack that holds the spot for the one block that its oracle looks at.</summary>
    private static (TwapManipulation Attack, Harness Harness) Open(
        double multiple, double fee = 0, double unwindImpact = 0.01)
    {
        var attack = new TwapManipulation(Reckless with
        {
            Push = Reckless.Push with { HoldTime = new(12), UnwindImpact = new(unwindImpact) },
            TargetMultiple = new(multiple), Exposure = new(1000),
        });
        var (harness, push) = (new Harness(attack), attack.SpotPush);
        harness.Set(attack.OracleWindow, 12).Set(attack.OracleAveraging, 1).Set(attack.OraclePrice, Price)
            .Set(attack.MarketPrice, Price).Set(push.ArbitrageLag, 1)
            .Set(push.Trader.Sales.Latency, 1).Set(push.Trader.Sales.IsUp, 1).Set(push.Trader.Sales.Fee, fee);
        return (attack, harness);
    }

    private static void SetPool(Harness harness, TwapManipulation attack, double x, double y, bool ladder)
    {
        harness.Set(attack.SpotPush.Trader.Sales.Reserve, x).Set(attack.SpotPush.Trader.Purchases.Reserve, y)
            .Set(attack.SpotPush.Trader.Sales.Spot, y / x);
        harness.Set(attack.SpotPush.Trader.Sales.Curve, ladder ? 1 : 0);
        for (var k = 0; k < LiquidityLadder.Points; k++)
        {
            harness.Set(attack.SpotPush.Trader.Sales.Depths, k, x * (LiquidityLadder.SellRoots[k] - 1));
            harness.Set(attack.SpotPush.Trader.Purchases.Depths, k, y * (LiquidityLadder.BuyRoots[k] - 1));
        }
    }
}
