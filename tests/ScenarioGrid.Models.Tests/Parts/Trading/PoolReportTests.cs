using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Testing.StandardErrors;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Tests of the published depths (the depth ladder) and of the liquidity providers' return.</summary>
public class PoolReportTests
{
    [Theory]
    [MemberData(nameof(Ladders), MemberType = typeof(VenueParts))]
    public void Trading_a_published_depth_moves_the_spot_to_that_ladder_point(string curve) =>
        Gen.Double[0.87, 1.13].Sample(move =>
        {
            double[] steps = [10e-4, 50e-4, 100e-4, 200e-4, 1000e-4];
            var noFee = new ConstantProductVenue.Parameters()
            {
                Fee = new(0), ArbitrageTiming = ArbitrageTiming.NextTick,
            };
            for (var k = 0; k < steps.Length; k++)
            {
                var (venue, harness) = Make(curve, noFee);
                harness.Set(venue.VenuePorts.MarketPrice, Price * move).Step();
                var before = Value(venue.VenuePorts.Spot);
                var sell = Sell(venue, k);
                var buy = Buy(venue, k);
                var depth = Value(venue.Report().Depth100);
                var (down, first) = Make(curve, noFee);
                first.Set(down.VenuePorts.MarketPrice, Price * move).Set(down.VenuePorts.Sell, sell).Step();
                var (up, second) = Make(curve, noFee);
                second.Set(up.VenuePorts.MarketPrice, Price * move).Set(up.VenuePorts.Buy, buy).Step();

                // The range is finite, so the liquidity may run out before the price reaches the ladder point.
                var mayEnd = venue is ConcentratedLiquidityVenue && steps[k] > 0.01;
                var low = before * (1 - steps[k]);
                var high = before * (1 + steps[k]);
                Assert.InRange(Value(down.VenuePorts.Spot), low * (1 - 1e-9), mayEnd ? before : low * (1 + 1e-9));
                Assert.InRange(Value(up.VenuePorts.Spot), mayEnd ? before : high * (1 - 1e-9), high * (1 + 1e-9));
                Assert.True(k != 2 || Math.Abs(Value(down.VenuePorts.Proceeds) - depth) < 1e-7 * depth);
            }
        }, iter: 20);

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void Every_pool_but_the_constant_product_pool_has_a_ladder(string curve) =>
        Assert.Equal(curve == "constant-product" ? 0 : 1, Value(Make(curve, new()).Venue.VenuePorts.HasLadder));

    // With no fee, no gas and arbitrage in every step, the pool loses its loss rate times its value.
    [Theory]
    [InlineData("constant-product")]
    [InlineData("weighted")]
    [InlineData("concentrated")]
    [InlineData("stableswap")]
    public void The_arbitrage_loss_without_fees_equals_loss_versus_rebalancing(string curve)
    {
        const int Paths = 20_000;
        var (sigma, seconds) = curve == "stableswap" ? (0.02, 12) : (0.8, 600);
        var (venue, harness) = Make(curve, new() { Fee = new(0) }, Paths, seconds);
        harness.ApplyRandomMove(venue.VenuePorts, sigma, seconds);
        var rate = venue switch
        {
            WeightedVenue => 0.5 * 0.8 * 0.2,
            ConcentratedLiquidityVenue c => 0.25 * Value(c.SqrtPriceRatio) * DepthOf(c),
            StableswapVenue => 0.5 * SlopeOf(venue) * Price / 1e8,
            _ => 0.125,
        };
        harness.Step();
        var expected = 1e8 * rate * sigma * sigma * seconds / Tick.SecondsPerYear;
        AssertMean(expected, venue.Pool().LossVersusRebalancing.Span.ToArray());

        // Liquidity per unit of value, derived from the base needed to reach the first ladder point.
        static double DepthOf(ConcentratedLiquidityVenue c) =>
            Sell(c, 0) * Price / 1e8 / (1 / Math.Sqrt(1 - 0.001) - 1);

        // Base needed per relative fall of the price in a balanced pool: (coins * amplification / 8 + 1/4) times the
        // invariant.
        static double SlopeOf(Venue venue) =>
            (200.0 / 8 + 0.25) * Value(((StableswapVenue)venue).Invariant) / Price;
    }

    [Theory]
    [MemberData(nameof(Ladders), MemberType = typeof(VenueParts))]
    public void The_return_of_providers_is_fees_less_the_loss_to_arbitrageurs(string curve)
    {
        var (venue, harness) = Make(curve, new());
        harness.Set(venue.VenuePorts.MarketPrice, Price * 1.05).Step();
        var value = 1e8 + 0.05 * Price * Value(Make(curve, new()).Venue.VenuePorts.ReserveBase);
        var expected = (Value(venue.VenuePorts.Fees) - Value(venue.Pool().LossVersusRebalancing)) / value;
        Assert.Equal(expected, Value(venue.Report().LpReturn), 1e-8);
        Assert.True(expected < 0);
    }

    [Theory]
    [MemberData(nameof(Ladders), MemberType = typeof(VenueParts))]
    public void Paths_of_a_larger_run_equal_those_of_a_smaller_one(string curve)
    {
        double[] Run(int paths)
        {
            var (venue, harness) = Make(curve, new() { Turnover = new(50) }, paths, 600);
            harness.Step(50, t => harness.Set(venue.VenuePorts.MarketPrice, Price * (1 + 0.01 * Math.Sin(t))));
            return [.. venue.VenuePorts.ReserveQuote.Span[..16].ToArray(),
                .. venue.VenuePorts.Spot.Span[..16].ToArray()];
        }

        Assert.Equal(Run(16), Run(64));
    }

    private static double Sell(Venue venue, int row) => venue.VenuePorts.SellDepths.Row(row)[0];

    private static double Buy(Venue venue, int row) => venue.VenuePorts.BuyDepths.Row(row)[0];
}
