using ScenarioGrid.Models.Oracles;
using Parameters = ScenarioGrid.Models.Oracles.EmaOracle.Parameters;

namespace ScenarioGrid.Models.Tests.Oracles;

public class EmaOracleTests
{
    private const double Price = 2000;

    private static readonly Parameters Geometric = new() { Mean = EmaOracle.Average.Geometric };

    [Fact]
    public void The_average_converges_exponentially_to_a_constant_spot_price() =>
        Gen.Select(Gen.Double[0.2, 10], Gen.Int[1, 300]).Sample((multiple, blocks) =>
        {
            var remainingWeight = Math.Pow(2, -12.0 * blocks / 600);
            foreach (var parameters in new[] { Geometric, new Parameters() })
            {
                var (oracle, harness) = Make(parameters);
                harness.Step(10).Set(oracle.PoolObservations.VenueSpot, Price * multiple).Step(blocks);
                var expected = parameters == Geometric
                    ? Math.Pow(multiple, 1 - remainingWeight)
                    : 1 + (multiple - 1) * (1 - remainingWeight);
                Assert.Equal(Price * expected, oracle.OracleAnswer.Price.Span[0], 1e-10 * Price * expected);
            }
        }, iter: 30);

    [Fact]
    public void The_average_does_not_depend_on_the_tick_length()
    {
        var (slow, slowHarness) = Make(Geometric, seconds: 600);
        var (fast, fastHarness) = Make(Geometric);
        for (var step = 0; step < 20; step++)
        {
            var price = Price * (1 + 0.1 * Math.Sin(step));
            slowHarness.Set(slow.PoolObservations.VenueSpot, price).Step();
            fastHarness.Set(fast.PoolObservations.VenueSpot, price).Step(50);
            Assert.Equal(fast.OracleAnswer.Price.Span[0], slow.OracleAnswer.Price.Span[0], 1e-9 * Price);
        }
    }

    [Fact]
    public void The_price_lies_between_the_recorded_ones() =>
        Gen.Double[1, 4000].Array[20, 60].Sample(prices =>
        {
            var (oracle, harness) = Make(new Parameters());
            foreach (var price in prices)
            {
                harness.Set(oracle.PoolObservations.VenueSpot, price).Step();
            }

            var low = Math.Min(prices.Min(), Price);
            var high = Math.Max(prices.Max(), Price);
            Assert.InRange(oracle.OracleAnswer.Price.Span[0], low - 1e-9, high + 1e-9);
        }, iter: 50);

    // The tolerance is 4 standard errors. Using the previous block's price changes the result by about 0.5 %.
    [Fact]
    public void The_standard_deviation_of_the_lag_error_matches_the_closed_form()
    {
        const int Paths = 2000;
        var (oracle, harness) = Make(Geometric with { HalfLife = new(600 * Math.Log(2)) }, paths: Paths);
        var step = 0.8 * Math.Sqrt(12 / Tick.SecondsPerYear);
        harness.Step(300, _ =>
        {
            for (var i = 0; i < harness.Tick.Vectors; i++)
            {
                oracle.PoolObservations.VenueSpot[i] = oracle.PoolObservations.MarketPrice[i];
                oracle.PoolObservations.MarketPrice[i] *= LaneMath.Exp(step * harness.Tick.Normal(7, i));
            }
        });

        // The discrete variance is the sum of (step * decay^age)^2 over all ages, slightly above the continuous form.
        var decay = Math.Exp(-12.0 / 600);
        var expected = step / Math.Sqrt(1 - decay * decay);
        Assert.Equal(TwapLag.DeviationOfExponential(volatility: 0.8, constantSeconds: 600), expected, 0.02 * expected);
        var deviation = Math.Sqrt(oracle.OracleAnswer.Error.Span.ToArray().Average(e => e * e));
        Assert.InRange(deviation / expected, 1 - 4 / Math.Sqrt(2 * Paths), 1 + 4 / Math.Sqrt(2 * Paths));
    }

    [Fact]
    public void The_average_of_an_untouched_pool_converges_to_the_last_price_and_goes_stale()
    {
        var (oracle, harness) = Make(Geometric with { Record = Geometric.Record with { StaleAge = new(1200) } });
        harness.Step(5).Set(oracle.PoolObservations.VenueSpot, 1.2 * Price).Step();
        harness.Set(oracle.PoolObservations.ChainIsUp, 0).Step(200);
        Assert.Equal(0, oracle.OracleAnswer.IsFresh.Span[0]);
        Assert.Equal(Price * Math.Pow(1.2, 1 - Math.Pow(2, -0.02)), oracle.OracleAnswer.Price.Span[0], 1e-9 * Price);
        Assert.Equal(1.2, Math.Exp(oracle.Mean.Span[0]), 0.02);
    }

    [Fact]
    public void Truncation_limits_the_effect_of_one_block()
    {
        var (oracle, harness) = Make(Geometric with { Record = Geometric.Record with { Truncation = new(9116) } });
        harness.Step(10).Set(oracle.PoolObservations.VenueSpot, 1e9 * Price).Step();
        var weight = 1 - Math.Pow(2, -12.0 / 600);
        Assert.Equal(9116 * Math.Log(1.0001) * weight, Math.Log(oracle.OracleAnswer.Price.Span[0] / Price), 1e-9);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var (oracle, harness) = Make(new() { Record = new() { TouchInterval = new(30), Truncation = new(100) } });
        harness.Step(300, tick => harness.Set(oracle.PoolObservations.VenueSpot, Price * (1 + tick % 50 * 0.004)));
        Assert.Equal(
            [2239.0896283820216, 0.17563256864315796],
            new[] { oracle.OracleAnswer.Price.Span[0], oracle.PoolObservations.Recorded.Span[0] });
    }

    private static (EmaOracle Oracle, Harness Harness) Make(Parameters parameters, double seconds = 12, int paths = 8)
    {
        var oracle = new EmaOracle(parameters);
        var harness = new Harness(oracle, paths, seconds);
        harness.Set(oracle.PoolObservations.VenueSpot, Price).Set(oracle.PoolObservations.MarketPrice, Price);
        harness.Set(oracle.PoolObservations.ChainIsUp, 1).Start();
        return (oracle, harness);
    }
}
