using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class MertonJumpMarketTests
{
    internal const double Day = 86_400;

    internal static readonly MertonJumpMarket.Parameters Constant = new()
    {
        Market = new() { Spot = new(100) },
        Volatility = new(0),
        JumpIntensity = new(0),
    };

    internal static readonly MertonJumpMarket.Parameters WithJumps = new()
    {
        Market = new() { Spot = new(100) },
        Volatility = new(0.7),
        JumpIntensity = new(12),
        JumpMean = new(-0.03),
        JumpVolatility = new(0.07),
    };

    /// <summary>The standard errors are estimated from 50 batches.</summary>
    [Theory]
    [InlineData(1, 200_000)]
    [InlineData(8, 50_000)]
    public void Daily_returns_have_the_cumulants_of_the_Merton_model(int ticks, int paths)
    {
        var (market, _) = Run(WithJumps, ticks, paths, Day / ticks);

        var expected = MertonCumulants.Compute(
            years: 1.0 / 365, drift: 0, volatility: 0.7, intensity: 12, mean: -0.03, deviation: 0.07);
        AssertCumulants(market, [expected.First, expected.Second, expected.Third, expected.Fourth]);
    }

    [Fact]
    public void Without_jumps_the_price_is_log_normal()
    {
        var p = Constant with { Volatility = new(0.9), Market = Constant.Market with { Drift = new(0.4) } };
        var (market, _) = Run(p, ticks: 4, paths: 60_000, Day / 4);

        AssertCumulants(market, [(0.4 - 0.405) / 365, 0.81 / 365, 0, 0]);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(-0.5, 1)]
    [InlineData(1.7, 2)]
    public void The_price_remains_a_martingale_with_systemic_jumps_and_stress(double loading, double multiple)
    {
        var p = WithJumps with
        {
            Market = WithJumps.Market with { SystemicIntensity = new(30), SystemicLoading = new(loading) },
        };
        var market = new MertonJumpMarket(p);
        var harness = new Harness(market, paths: 30_000, seconds: 3 * Day).Start();
        harness.Set(market.MarketPrice.VolatilityMultiple, multiple);
        harness.Step(10, tick => Draw(market.MarketPrice.Normal, harness, tick));

        AssertMean(100, Prices(market));
    }

    [Fact]
    public void The_expected_price_grows_at_the_drift()
    {
        var p = WithJumps with { Market = WithJumps.Market with { Drift = new(2) } };
        var (market, _) = Run(p, ticks: 5, paths: 60_000, 10 * Day);

        AssertMean(100 * Math.Exp(2.0 * 50 / 365), Prices(market));
    }

    /// <summary>
    /// The formula includes the Broadie-Glasserman-Kou correction for monitoring once per tick.
    /// </summary>
    [Theory]
    [InlineData(2000, 1500, 0, 0.8, 7, 6)]
    [InlineData(100, 75, 0.05, 0.6, 91.25, 1)]
    public void The_barrier_hit_rate_matches_the_first_passage_formula(
        double spot, double barrier, double drift, double volatility, double days, int ticksPerDay)
    {
        var p = Constant with
        {
            Market = Constant.Market with { Spot = new(spot), Drift = new(drift) }, Volatility = new(volatility),
        };
        var market = new MertonJumpMarket(p);
        var harness = new Harness(market, paths: 12_000, seconds: Day / ticksPerDay).Start();
        var hit = new bool[harness.Paths];
        for (var tick = 0; tick < (int)(days * ticksPerDay); tick++)
        {
            harness.Step(1, t => Draw(market.MarketPrice.Normal, harness, t));
            for (var path = 0; path < hit.Length; path++)
            {
                hit[path] |= market.MarketPrice.Price.Span[path] <= barrier;
            }
        }

        var years = (int)(days * ticksPerDay) / (365.0 * ticksPerDay);
        var expected = FirstPassage.BelowWatched(spot, barrier, drift, volatility, years, 1 / (365.0 * ticksPerDay));
        var share = hit.Count(h => h) / (double)hit.Length;
        var error = Math.Sqrt(expected * (1 - expected) / hit.Length);

        // The correction leaves an error of the order of the step, which is below 2 % of the probability here.
        Assert.True(Math.Abs(share - expected) < 4 * error + 0.02 * expected,
            $"share {share}, formula {expected}, standard error {error}");
    }

    [Fact]
    public void The_weight_of_a_return_in_realised_variance_halves_in_one_half_life()
    {
        var market = new MertonJumpMarket(
            Constant with { Market = Constant.Market with { VolatilityHalfLife = new(600) } });
        var harness = new Harness(market, seconds: 60).Start().Set(market.MarketPrice.LogShift, -0.1).Step(5);
        var first = market.MarketPrice.Volatility.Span[0];
        harness.Step(10);

        Assert.Equal(Math.Sqrt((1 - Math.Pow(2, -0.5)) * 0.01 / (300 / Tick.SecondsPerYear)), first, 1e-9 * first);
        Assert.Equal(first / Math.Sqrt(2), market.MarketPrice.Volatility.Span[0], 1e-9 * first);
    }

    [Fact]
    public void Realised_volatility_matches_the_volatility_parameter()
    {
        var p = Constant with
        {
            Volatility = new(0.8), Market = Constant.Market with { VolatilityHalfLife = new(6 * 3600) },
        };
        var (market, _) = Run(p, ticks: 360, paths: 2_000, seconds: 240);

        var variance = market.MarketPrice.Variance.Span.ToArray();
        AssertMean(0.64, variance);
    }

    [Fact]
    public void Systemic_jumps_are_simultaneous_and_proportional_to_the_loading()
    {
        var whole = Systemic(1);
        var half = Systemic(0.5);

        Assert.InRange(whole.Count(x => x != 0), 1, whole.Length - 1);
        for (var path = 0; path < whole.Length; path++)
        {
            Assert.Equal(whole[path] / 2, half[path], 1e-12);
        }

        static double[] Systemic(double loading)
        {
            var p = Constant with
            {
                Market = Constant.Market with { SystemicIntensity = new(200), SystemicLoading = new(loading) },
            };
            var (market, _) = Run(p, ticks: 1, paths: 400, Day);
            var drift = -200 * MertonCumulants.Growth(-0.05 * loading, 0.08 * loading) / 365;
            return [.. Prices(market).Select(x => Math.Log(x / 100) - drift).Select(x => Math.Abs(x) < 1e-13 ? 0 : x)];
        }
    }

    [Theory]
    [InlineData(0, 5e8, 0)]
    [InlineData(0.25, 5e8, 0.25 * 0.5 * 0.05)]
    [InlineData(1, -1e9, -0.05)]
    public void On_chain_flow_moves_the_price_permanently_in_proportion_to_the_feedback(
        double feedback, double flow, double expected)
    {
        // With an impact of 1 and a daily volatility of 5 %, trading one daily volume moves the price by 5 %. The
        // normal factor stays at 0.
        var p = Constant with
        {
            Volatility = new(0.05 * Math.Sqrt(365)),
            Market = Constant.Market with { Feedback = new(feedback), Impact = new(1), DailyVolume = new(1e9) },
        };
        var market = new MertonJumpMarket(p);
        var harness = new Harness(market).Start().Set(market.MarketPrice.NetFlow, flow).Step()
            .Set(market.MarketPrice.NetFlow, 0).Step(3);

        var drift = -0.05 * 0.05 * 365 / 2 * 4 * 12 / Tick.SecondsPerYear;
        Assert.Equal(expected, Math.Log(market.MarketPrice.Price.Span[0] / 100) - drift, 1e-13);
        Assert.Equal(4, harness.Ticks);
    }

    [Fact]
    public void The_market_starts_at_the_spot_price_and_the_unstressed_volatility()
    {
        var (market, _) = Run(WithJumps, ticks: 0, paths: 4, seconds: 12);

        Assert.Equal(100, market.MarketPrice.Price.Span[0]);
        Assert.Equal(0, market.MarketPrice.Drawdown.Span[0]);
        Assert.Equal(Math.Sqrt(0.49 + 12 * (0.0009 + 0.0049)), market.MarketPrice.Volatility.Span[0], 1e-15);
    }

    [Fact]
    public void A_path_does_not_depend_on_its_block_of_paths()
    {
        var p = WithJumps with { Market = WithJumps.Market with { SystemicIntensity = new(300) } };
        var (whole, _) = Run(p, ticks: 20, paths: 16, seconds: 3600);
        var part = new MertonJumpMarket(p);
        var harness = new Harness(part, paths: 8, seconds: 3600, firstPath: 8).Start();
        harness.Step(20, t => Draw(part.MarketPrice.Normal, harness, t));

        Assert.Equal(whole.MarketPrice.Price.Span[8..].ToArray(), part.MarketPrice.Price.Span.ToArray());
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_prices()
    {
        var p = WithJumps with { Market = WithJumps.Market with { SystemicIntensity = new(300) } };
        var (market, _) = Run(p, ticks: 50, paths: 4, seconds: 3600);

        Assert.Equal(PinnedPrices, market.MarketPrice.Price.Span[..4].ToArray());
        Assert.Equal(PinnedVolatility, market.MarketPrice.Volatility.Span[0]);
    }

    private static readonly double[] PinnedPrices =
        [107.2937594614795, 107.9180485231674, 101.02944037719305, 138.61126860454303];

    private const double PinnedVolatility = 0.69032522086511661;

    internal static (MertonJumpMarket Market, Harness Harness) Run(
        MertonJumpMarket.Parameters p, int ticks, int paths, double seconds) =>
        MarketRig.Run(new MertonJumpMarket(p), ticks, paths, seconds);

    internal static void Draw(Lane factor, Harness harness, int tick, int stream = 1) =>
        MarketRig.Draw(factor, harness, tick, stream);

    private static double[] Prices(Market market) => market.MarketPrice.Price.Span.ToArray();

    internal static void AssertMean(double expected, double[] values) => MarketRig.AssertMean(expected, values);

    internal static void AssertCumulants(Market market, double[] expected) =>
        MarketRig.AssertCumulants(market, 100, expected);
}
