using ScenarioGrid.Models.Oracles;
using Parameters = ScenarioGrid.Models.Oracles.TwapOracle.Parameters;

namespace ScenarioGrid.Models.Tests.Oracles;

public partial class TwapOracleTests
{
    private const double Price = 2000;

    private static readonly Parameters Geometric = new() { Window = new(1800), Cadence = new(12) };

    private static readonly Parameters Median = Geometric with { Mean = TwapOracle.Average.Median };

    private static readonly Parameters Arithmetic = Geometric with { Mean = TwapOracle.Average.Arithmetic };

    // Holding the spot price at a multiple m for the share s of the window multiplies a geometric mean by m^s and an
    // arithmetic mean by 1 + (m - 1) * s. The window has 150 blocks.
    [Fact]
    public void The_effect_of_a_held_spot_price_matches_the_closed_form() =>
        Gen.Select(Gen.Double[0.1, 20], Gen.Int[1, 160]).Sample((multiple, blocks) =>
        {
            foreach (var parameters in new[] { Geometric, Arithmetic })
            {
                var (oracle, harness) = Make(parameters with { BreakLimit = new(10) });
                harness.Step(200).Set(oracle.PoolObservations.VenueSpot, Price * multiple).Step(blocks);
                var expected = parameters == Geometric
                    ? ManipulationCost.GeometricShift(multiple, blocks, 150)
                    : ManipulationCost.ArithmeticShift(multiple, blocks, 150);
                Assert.Equal(Price * expected, Value(oracle.OracleAnswer.Price), 1e-10 * Price * expected);
            }
        }, iter: 50);

    [Fact]
    public void Any_jump_is_published_without_a_break_limit()
    {
        var (oracle, harness) = Make(Arithmetic with { Window = new(12), BreakLimit = new(Quantity.None) });
        harness.Step(10).Set(oracle.PoolObservations.VenueSpot, 50 * Price).Step();
        Assert.Equal((1, 50 * Price), (Value(oracle.OracleAnswer.IsFresh),
            Math.Round(Value(oracle.OracleAnswer.Price), 6)));
        harness.Set(oracle.PoolObservations.VenueSpot, Price / 50).Step();
        Assert.Equal((1, Price / 50), (Value(oracle.OracleAnswer.IsFresh),
            Math.Round(Value(oracle.OracleAnswer.Price), 6)));
    }

    [Fact]
    public void The_accumulator_matches_a_direct_mean_of_the_prices() =>
        Gen.Select(Gen.Double[1, 4000].Array[40, 80], Gen.Int[1, 30], Gen.Bool).Sample((prices, blocks, geometric) =>
        {
            var (oracle, harness) = Make((geometric ? Geometric : Arithmetic) with
            {
                Window = new(12 * blocks), BreakLimit = new(10),
            });
            foreach (var price in prices)
            {
                harness.Set(oracle.PoolObservations.VenueSpot, price).Step();
            }

            var last = prices[^blocks..];
            var expected = geometric ? Math.Exp(last.Average(Math.Log)) : last.Average();
            Assert.Equal(expected, Value(oracle.LastMean), 1e-10 * expected);
        }, iter: 100);

    [Fact]
    public void The_mean_lies_between_the_recorded_prices() =>
        Gen.Select(Gen.Double[1, 4000].Array[20, 60], Gen.Double[1, 100], Gen.Double[12, 600]).Sample(
            (prices, cadence, window) =>
            {
                var (oracle, harness) = Make(Geometric with { Cadence = new(cadence), Window = new(window) });
                foreach (var price in prices)
                {
                    harness.Set(oracle.PoolObservations.VenueSpot, price).Step();
                    var low = Math.Min(prices.Min(), Price);
                    var high = Math.Max(prices.Max(), Price);
                    Assert.InRange(Value(oracle.LastMean), low * (1 - 1e-9), high * (1 + 1e-9));
                }
            }, iter: 100);

    [Fact]
    public void A_longer_tick_gives_the_mean_of_its_blocks()
    {
        var (slow, slowHarness) = Make(Geometric, seconds: 600);
        var (fast, fastHarness) = Make(Geometric);
        for (var step = 0; step < 30; step++)
        {
            var price = Price * (1 + 0.1 * Math.Sin(step));
            slowHarness.Set(slow.PoolObservations.VenueSpot, price).Step();
            fastHarness.Set(fast.PoolObservations.VenueSpot, price).Step(50);
            Assert.Equal(Value(fast.OracleAnswer.Price), Value(slow.OracleAnswer.Price), 1e-9 * Price);
        }
    }

    // The volatility is 80 %, and the window holds 150 prices aged 1 to 150 blocks.
    [Fact]
    public void The_standard_deviation_of_the_lag_error_matches_the_closed_form()
    {
        const int Paths = 2000;
        var (oracle, harness) = Make(Geometric, paths: Paths);
        var step = 0.8 * Math.Sqrt(12 / Tick.SecondsPerYear);
        harness.Step(160, _ =>
        {
            for (var i = 0; i < harness.Tick.Vectors; i++)
            {
                oracle.PoolObservations.VenueSpot[i] = oracle.PoolObservations.MarketPrice[i];
                oracle.PoolObservations.MarketPrice[i] *= LaneMath.Exp(step * harness.Tick.Normal(7, i));
            }
        });
        var errors = oracle.OracleAnswer.Error.Span.ToArray();
        var deviation = Math.Sqrt(errors.Average(e => e * e));
        var expected = TwapLag.DeviationOfBlocks(volatility: 0.8, blockSeconds: 12, blocks: 150);
        Assert.InRange(deviation / expected, 1 - 4 / Math.Sqrt(2 * Paths), 1 + 4 / Math.Sqrt(2 * Paths));
        var absolute = oracle.OracleAnswer.Lag.Span.ToArray().Average();
        Assert.InRange(absolute / TwapLag.MeanAbsolute(expected), 0.93, 1.07);
    }

    // After a jump, the error is proportional to the share of the window that precedes the jump.
    [Fact]
    public void The_error_after_a_crash_shrinks_as_the_window_moves_on()
    {
        var (oracle, harness) = Make(Geometric);
        harness.Step(200).Set(oracle.PoolObservations.VenueSpot, Price * 0.6);
        harness.Set(oracle.PoolObservations.MarketPrice, Price * 0.6);
        for (var block = 1; block < 160; block++)
        {
            harness.Step();
            Assert.Equal(TwapLag.ErrorOfJump(Math.Log(0.6), 12 * block, 1800), Value(oracle.OracleAnswer.Error), 1e-10);
        }
    }

    // With a limit of 9116 price ticks per block, one block moves the mean by at most 0.61 %.
    [Fact]
    public void Truncation_limits_the_effect_of_one_block()
    {
        var (oracle, harness) = Make(Geometric with { Record = Geometric.Record with { Truncation = new(9116) } });
        harness.Step(10).Set(oracle.PoolObservations.VenueSpot, Price * 1e9).Step();
        Assert.Equal(Math.Pow(1.0001, 9116 / 150.0), Value(oracle.OracleAnswer.Price) / Price, 1e-9);
        harness.Set(oracle.PoolObservations.VenueSpot, Price).Step(2);
        Assert.Equal(Math.Pow(1.0001, 9116 / 150.0), Value(oracle.OracleAnswer.Price) / Price, 1e-9);
    }

    [Fact]
    public void The_oracle_is_not_fresh_until_its_buffer_covers_the_window()
    {
        var (oracle, harness) = Make(Geometric with { BufferAge = new(1200) });
        for (var block = 1; block <= 60; block++)
        {
            harness.Set(oracle.PoolObservations.VenueSpot, Price + block).Step();
            Assert.Equal(block >= 50 ? 1 : 0, Value(oracle.OracleAnswer.IsFresh));
            Assert.Equal(block >= 50 ? 0 : 12, Value(oracle.OracleAnswer.StaleTime));
            Assert.Equal(block < 50, Value(oracle.OracleAnswer.Price) == Price);
        }
    }

    [Fact]
    public void A_chain_outage_freezes_the_price_and_the_observations()
    {
        var (oracle, harness) = Make(Geometric);
        harness.Step(10).Set(oracle.PoolObservations.ChainIsUp, 0);
        harness.Set(oracle.PoolObservations.VenueSpot, 1000).Step(100);
        Assert.Equal(0, Value(oracle.OracleAnswer.IsFresh));
        Assert.Equal(Price, Value(oracle.OracleAnswer.Price));
        harness.Set(oracle.PoolObservations.ChainIsUp, 1).Step();
        Assert.Equal(1, Value(oracle.OracleAnswer.IsFresh));
        Assert.Equal(Price * Math.Pow(0.5, 1 / 150.0), Value(oracle.OracleAnswer.Price), 1e-9 * Price);
    }

    [Fact]
    public void A_deviation_from_the_spot_freezes_the_price()
    {
        var (oracle, harness) = Make(Geometric with { Record = Geometric.Record with { DeviationLimit = new(0.2) } });
        harness.Step(10).Set(oracle.PoolObservations.VenueSpot, 0.5 * Price).Step();
        Assert.Equal((0, Price), (Value(oracle.OracleAnswer.IsFresh), Value(oracle.OracleAnswer.Price)));
        harness.Step(140);
        Assert.Equal(1, Value(oracle.OracleAnswer.IsFresh));
    }

    [Fact]
    public void A_mean_that_jumps_is_returned_as_in_Uniswap()
    {
        var (oracle, harness) = Make(Arithmetic with { Window = new(12) });
        harness.Step(10).Set(oracle.PoolObservations.VenueSpot, 1.6 * Price).Step();
        Assert.Equal((1, 1.6 * Price), (Value(oracle.OracleAnswer.IsValid), Value(oracle.OracleAnswer.Price)));
    }

    [Fact]
    public void A_mean_that_jumps_beyond_a_break_limit_is_not_used()
    {
        var (oracle, harness) = Make(Arithmetic with { Window = new(12), BreakLimit = new(0.5) });
        harness.Step(10).Set(oracle.PoolObservations.VenueSpot, 1.6 * Price).Step();
        Assert.Equal((0, Price), (Value(oracle.OracleAnswer.IsValid), Value(oracle.OracleAnswer.Price)));
        harness.Step();
        Assert.Equal((1, 1.6 * Price), (Value(oracle.OracleAnswer.IsFresh), Value(oracle.OracleAnswer.Price)));
    }

    [Fact]
    public void The_oracle_of_an_untouched_pool_goes_stale()
    {
        var (oracle, harness) = Make(
            Geometric with { Record = Geometric.Record with { TouchInterval = new(86_400), StaleAge = new(120) } },
            paths: 64);
        harness.Set(oracle.PoolObservations.VenueSpot, 1.1 * Price).Step(11);
        var stale = oracle.OracleAnswer.IsFresh.Span.ToArray().Count(f => f == 0);
        Assert.InRange(stale, 50, 64);
        var answer = oracle.OracleAnswer;
        Assert.All(Enumerable.Range(0, 64), path =>
            Assert.True(answer.IsFresh.Span[path] == 1 || answer.Price.Span[path] <= Price * 1.0101));
    }

    [Fact]
    public void Touches_occur_at_the_configured_rate()
    {
        var (oracle, harness) = Make(Geometric with { Record = Geometric.Record with { TouchInterval = new(60) } },
            paths: 10_000);
        harness.Set(oracle.PoolObservations.VenueSpot, 1.1 * Price).Step();
        var touched = oracle.PoolObservations.Recorded.Span.ToArray().Count(z => z > 0) / 10_000.0;
        var probability = 1 - Math.Exp(-12 / 60.0);
        Assert.Equal(probability, touched, 4 * Math.Sqrt(probability * (1 - probability) / 10_000));
    }

    [Fact]
    public void Too_many_observations_are_rejected()
    {
        var error = Assert.Single(new Parameters { Window = new(86_400), Cadence = new(12) }.Check());
        Assert.Equal("cadence", error.Parameter);
        Assert.Contains("7202 observations", error.Message, StringComparison.Ordinal);
        Assert.Empty(new Parameters { Window = new(86_400), Cadence = new(60) }.Check());
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var (oracle, harness) = Make(
            Arithmetic with
            {
                Record = Arithmetic.Record with { TouchInterval = new(30), Truncation = new(100) },
                Cadence = new(50),
            });
        harness.Step(300, tick => harness.Set(oracle.PoolObservations.VenueSpot, Price * (1 + tick % 50 * 0.004)));
        Assert.Equal([2264.2104628048378, 457.42728448558609],
            new[] { Value(oracle.OracleAnswer.Price), Value(oracle.Cumulative) });
    }

    private static (TwapOracle Oracle, Harness Harness) Make(Parameters parameters, double seconds = 12, int paths = 8)
    {
        var oracle = new TwapOracle(parameters);
        var harness = new Harness(oracle, paths, seconds);
        harness.Set(oracle.PoolObservations.VenueSpot, Price).Set(oracle.PoolObservations.MarketPrice, Price);
        harness.Set(oracle.PoolObservations.ChainIsUp, 1).Start();
        return (oracle, harness);
    }

    private static int TickOf(double price) => (int)Math.Floor(Math.Log(price) / Math.Log(1.0001));

    private static double Value(Lane lane) => lane.Span[0];
}
