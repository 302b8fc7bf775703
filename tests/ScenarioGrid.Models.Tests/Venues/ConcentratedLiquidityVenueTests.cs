using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;
using Parameters = ScenarioGrid.Models.Venues.ConcentratedLiquidityVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Venues;

public class ConcentratedLiquidityVenueTests
{
    private static readonly Parameters Quiet = WithoutBackgroundActivity(new Parameters());

    /// <summary>A pool with all of its liquidity within 10 % of the anchor price.</summary>
    private static readonly Parameters Narrow = Quiet with { TailShare = new(0), Range = new(0.1) };

    [Fact]
    public void An_order_within_the_range_matches_the_closed_form() => Gen.Double[1e-3, 1000].Sample(sell =>
    {
        var (venue, harness) = Make(Narrow with { Arbitrage = false });
        // The liquidity of a pool worth 100M USD in a range of +-0.1 in log price, which is +-0.05 in its square root.
        var depth = 1e8 / (2 - 2 * Math.Exp(-0.05)) / Math.Sqrt(Price);
        harness.Set(venue.VenuePorts.Sell, sell).Step();
        var root = LiquidityGrid.AfterBase(Math.Sqrt(Price), depth, 0.997 * sell)[0];
        Assert.Equal(root * root, Value(venue.VenuePorts.Spot), 1e-9 * Price);
        var paid = LiquidityGrid.QuoteBetween(root, Math.Sqrt(Price), depth)[0];
        Assert.Equal(paid, Value(venue.VenuePorts.Proceeds), 1e-9 * 1e7);
    });

    [Fact]
    public void Full_range_liquidity_trades_like_a_constant_product_pool()
    {
        var (venue, harness) = Make(Quiet with { TailShare = new(1), Arbitrage = false });
        harness.Set(venue.VenuePorts.Sell, 1000).Step();
        var paid = ConstantProduct.AmountOut(input: 1000, reserveIn: 25_000, reserveOut: 5e7, gamma: 0.997)[0];
        Assert.Equal(paid, Value(venue.VenuePorts.Proceeds), 2e-3 * paid);
    }

    [Fact]
    public void An_order_that_exhausts_the_range_is_only_partly_filled()
    {
        var (venue, harness) = Make(Narrow with { ArbitrageTiming = ArbitrageTiming.NextTick });
        var quote = Value(venue.VenuePorts.ReserveQuote);
        harness.Set(venue.VenuePorts.Sell, 1e6).Step();
        Assert.Equal(quote, Value(venue.VenuePorts.Proceeds), 1e-3);
        Assert.InRange(Value(venue.VenuePorts.SoldBase), 1, 1e6 - 1);
        Assert.Equal((1e6 - Value(venue.VenuePorts.SoldBase)) * Price, Value(venue.PoolReport.Unfilled), 1);
        Assert.Equal((1.0, 0.0), (Value(venue.Exhausted), Value(venue.InRange)));
        Assert.Equal(Price * Math.Exp(-0.1), Value(venue.VenuePorts.Spot), 1e-9 * Price);
        Assert.Equal(0, Value(venue.VenuePorts.SellDepths) + Value(venue.PoolReport.Depth100));
        harness.Set(venue.VenuePorts.MarketPrice, 1500).Step();
        Assert.Equal(0, Value(venue.VenuePorts.SoldBase));
        harness.Set(venue.VenuePorts.Sell, 0).Set(venue.VenuePorts.MarketPrice, Price).Step();
        Assert.Equal((0.0, 1.0), (Value(venue.Exhausted), Value(venue.InRange)));
    }

    [Fact]
    public void The_depth_of_a_range_matches_its_capital_efficiency()
    {
        var (venue, _) = Make(Narrow);
        var (wide, _) = Make(Quiet with { TailShare = new(1) });
        var efficiency = LiquidityPosition.Efficiency(1, Math.Exp(-0.05), Math.Exp(0.05));
        Assert.Equal(efficiency, Value(venue.PoolReport.Depth100) / Value(wide.PoolReport.Depth100), 2e-3 * efficiency);
    }

    // The range is symmetric in the log price. The default hurdle rate is 0.08.
    [Fact]
    public void Providers_leave_a_range_whose_loss_is_above_its_fees()
    {
        var eager = Narrow with { Providers = new() { LiquiditySpeed = new(100), HurdleScale = new(1) } };
        var (venue, harness) = Make(eager, seconds: 86_400);
        harness.Set(venue.VenuePorts.MarketVolatility, 0.8).Step();
        var rate = LiquidityPosition.LossRate(0.8, 1, Math.Exp(-0.05), Math.Exp(0.05));
        var expected = 1e8 * Math.Exp(100.0 / 365 * Math.Tanh(-rate - 0.08));
        Assert.Equal(expected, Value(venue.LiquidityPool.Tvl), 1e-9 * expected);
    }

    [Fact]
    public void Impermanent_loss_matches_the_formula_for_a_range()
    {
        var (venue, harness) = Make(Narrow with { Fee = new(0) });
        harness.Set(venue.VenuePorts.MarketPrice, Price * 0.95).Step();
        var root = Math.Sqrt(0.95);
        var low = Math.Exp(-0.05);
        var high = Math.Exp(0.05);
        var baseAmount = LiquidityGrid.BaseBetween(1, high, 1)[0];
        var held = baseAmount * 0.95 + LiquidityGrid.QuoteBetween(low, 1, 1)[0];
        Assert.Equal(1 - LiquidityPosition.Value(root, low, high, 1) / held,
            Value(venue.LiquidityPool.ImpermanentLoss), 1e-9);
        harness.Set(venue.VenuePorts.MarketPrice, Price * 0.5).Step();
        Assert.True(Value(venue.LiquidityPool.ImpermanentLoss) > 0.2);
    }

    [Fact]
    public void Providers_recentre_their_range_and_pay_the_cost()
    {
        var (venue, harness) = Make(Narrow with { RecentreAt = new(0.15), RecentreGas = new(1e7) });
        harness.Set(venue.LiquidityPool.GasCost.GasPrice, 20).Set(venue.LiquidityPool.GasCost.NativePrice, Price);
        harness.Set(venue.VenuePorts.MarketPrice, Price * 0.9).Step();

        // Arbitrageurs act one tick before the providers do.
        harness.Set(venue.VenuePorts.MarketPrice, Price * 0.8).Step();
        Assert.Equal(0, Value(venue.Recentred));
        var baseAmount = Value(venue.VenuePorts.ReserveBase);
        var quote = Value(venue.VenuePorts.ReserveQuote);
        harness.Step();
        Assert.Equal(1, Value(venue.Recentred));
        var value = baseAmount * Price * 0.8 + quote;
        var half = 0.5 * value;
        // The cost is 10 bps of the amount swapped, plus 10M gas at 20 gwei.
        var cost = 0.001 * Math.Abs(baseAmount * Price * 0.8 - half) + 20e-9 * 1e7 * Price;
        Assert.Equal(cost, Value(venue.RecentreSpent), 1e-6 * cost);
        Assert.Equal(value - cost, Value(venue.LiquidityPool.Tvl), 1e-3);
        Assert.Equal(Price * 0.8, Value(venue.VenuePorts.Spot), 1e-9 * Price);
        Assert.Equal(1, Value(venue.InRange));
        harness.Step();
        Assert.Equal(0, Value(venue.Recentred));
    }

    [Fact]
    public void A_bell_shaped_distribution_is_deepest_at_the_anchor()
    {
        var parameters = Quiet with
        {
            Shape = ConcentratedLiquidityVenue.LiquidityShape.Bell, Range = new(0.05), Bins = new(64),
        };
        var (venue, harness) = Make(parameters);
        var depths = new List<double> { Value(venue.PoolReport.Depth100) };
        for (var step = 1; step <= 3; step++)
        {
            harness.Set(venue.VenuePorts.MarketPrice, Price * Math.Exp(-0.04 * step)).Step();
            depths.Add(Value(venue.PoolReport.Depth100));
        }

        Assert.Equal(depths.OrderDescending(), depths);
        Assert.Equal(Math.Exp(-0.5 * 0.12 * 0.12 / 0.05 / 0.05), Value(venue.InRange), 0.05);
    }

    [Fact]
    public void A_joint_fall_of_both_tokens_halves_the_dollar_depth_without_a_trade()
    {
        var (venue, harness) = Make(Narrow);
        var depth = Value(venue.PoolReport.Depth100);
        harness.Set(venue.VenuePorts.MarketPrice, Price / 2).Set(venue.QuotePrice, 0.5).Step();
        Assert.Equal(depth / 2, Value(venue.PoolReport.Depth100), 1e-6);
        Assert.Equal(0, Value(venue.VenuePorts.Volume));
        Assert.Equal(0, Value(venue.LiquidityPool.ImpermanentLoss), 1e-12);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var (venue, harness) = Make(new() { RefillTime = new(0) }, seconds: 600);
        harness.Set(venue.VenuePorts.MarketVolatility, 0.8).Step(
            100, tick => harness.Set(venue.VenuePorts.MarketPrice, Price + 5 * tick).Set(venue.VenuePorts.Sell, tick));
        Assert.Equal(
            [PinnedBase, PinnedQuote, PinnedFees],
            new[] { Value(venue.VenuePorts.ReserveBase), Value(venue.VenuePorts.ReserveQuote),
                Value(venue.VenuePorts.Fees) });
    }

    private const double PinnedBase = 21034.059313471615;
    private const double PinnedQuote = 81622854.58019954;

    private const double PinnedFees = 2655.1472788716233;

    private static (ConcentratedLiquidityVenue Venue, Harness Harness) Make(
        Parameters parameters, double seconds = 12) =>
        Open(new ConcentratedLiquidityVenue(parameters), seconds: seconds);
}
