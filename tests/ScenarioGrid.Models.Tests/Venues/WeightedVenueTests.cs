using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Tests.Parts.Trading;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;
using Parameters = ScenarioGrid.Models.Venues.WeightedVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Venues;

public class WeightedVenueTests
{
    private static readonly Parameters Quiet = WithoutBackgroundActivity(new Parameters());

    [Fact]
    public void An_order_receives_the_output_of_the_curve() =>
        Gen.Select(Gen.Double[1e-3, 1e5], Gen.Double[0.05, 0.95]).Sample((sell, weight) =>
        {
            var (venue, harness) = Make(Quiet with { Arbitrage = false, WeightBase = new(weight) });
            var x = 1e8 * weight / Price;
            var y = 1e8 * (1 - weight);
            harness.Set(venue.VenuePorts.Sell, sell).Step();
            var paid = WeightedPool.AmountOut(sell, x, y, weight / (1 - weight), 0.997)[0];
            Assert.Equal(paid, Value(venue.VenuePorts.Proceeds), 1e-9 * paid);
            Assert.Equal(1 - paid / sell / Price, Value(venue.VenuePorts.Slippage), 1e-9);
        });

    [Fact]
    public void Equal_weights_trade_like_the_constant_product_pool() => Gen.Double[0.5, 2].Sample(move =>
    {
        var (venue, harness) = Make(Quiet with { WeightBase = new(0.5) });
        harness.Set(venue.VenuePorts.MarketPrice, Price * move).Set(venue.VenuePorts.Sell, 100).Step();
        var (other, second) = Open(new ConstantProductVenue(VenueParts.Quiet), seconds: 600);
        second.Set(other.VenuePorts.MarketPrice, Price * move).Set(other.VenuePorts.Sell, 100).Step();
        Assert.Equal(Value(other.VenuePorts.ReserveQuote), Value(venue.VenuePorts.ReserveQuote), 1e-3);
        Assert.Equal(Value(other.LiquidityPool.LossVersusRebalancing),
            Value(venue.LiquidityPool.LossVersusRebalancing), 1e-3);
        Assert.Equal(Value(other.LiquidityPool.ImpermanentLoss), Value(venue.LiquidityPool.ImpermanentLoss), 1e-9);
    });

    [Fact]
    public void The_invariant_never_falls_unless_providers_withdraw()
    {
        var (venue, harness) = Make(Quiet with { Turnover = new(100) }, paths: 64);
        var invariant = 0.0;
        harness.Step(300, tick =>
        {
            harness.Set(venue.VenuePorts.MarketPrice, Price * (1 + 0.2 * Math.Sin(tick / 20.0)))
                .Set(venue.VenuePorts.Sell, tick % 7 * 10);
            var now = WeightedInvariant.Compute(
                [Value(venue.VenuePorts.ReserveBase), Value(venue.VenuePorts.ReserveQuote)],
                [0.8, 0.2]);
            Assert.True(now >= invariant * (1 - 1e-13), $"{now:R} < {invariant:R} in tick {tick}");
            invariant = now;
        });
    }

    [Fact]
    public void A_higher_base_weight_reduces_both_arbitrage_loss_and_depth()
    {
        (double Loss, double Depth) Run(double weight)
        {
            var (venue, harness) = Make(Quiet with { WeightBase = new(weight) });
            var depth = Value(venue.PoolReport.Depth100);
            harness.Set(venue.VenuePorts.MarketPrice, Price * 1.2).Step();
            return (Value(venue.LiquidityPool.LossVersusRebalancing), depth);
        }

        var even = Run(0.5);
        var heavy = Run(0.9);
        Assert.True(heavy.Loss < 0.5 * even.Loss && heavy.Depth < 0.5 * even.Depth, $"{heavy} {even}");
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var (venue, harness) = Make(new());
        harness.Set(venue.VenuePorts.MarketVolatility, 0.8)
            .Step(100, tick => harness.Set(venue.VenuePorts.MarketPrice, Price + tick));
        Assert.Equal([PinnedBase, PinnedQuote],
            new[] { Value(venue.VenuePorts.ReserveBase), Value(venue.VenuePorts.ReserveQuote) });
    }

    private const double PinnedBase = 42661.779413487915;
    private const double PinnedQuote = 22329525.072366908;

    private static (WeightedVenue Venue, Harness Harness) Make(Parameters parameters, int paths = 8) =>
        Open(new WeightedVenue(parameters), paths, 600);
}
