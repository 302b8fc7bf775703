using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class RegimeMarketTests
{
    private const double Hour = 3600;

    private static readonly RegimeMarket.Parameters Independent = new() { IsShared = false };

    private static double[] Rates => [0, 958, 6.4, 681, 0, 266, 0, 1514, 0];

    [Fact]
    public void Regimes_start_and_stay_in_the_stationary_distribution()
    {
        double[] share = new double[3];
        MarkovGenerator.Stationary(Rates, 3, share);
        foreach (var ticks in new[] { 0, 30 })
        {
            var (market, _) = MarketRig.Run(new RegimeMarket(Independent), ticks, paths: 20_000, Hour);
            for (var state = 0; state < 3; state++)
            {
                MarketRig.AssertMean(
                    share[state], [.. market.State.Span.ToArray().Select(s => s == state ? 1.0 : 0)]);
            }
        }
    }

    [Theory]
    [InlineData(InitialRegime.Calm, 0, 0.294, 1)]
    [InlineData(InitialRegime.Elevated, 1, 0.803, 0.8)]
    [InlineData(InitialRegime.Turbulent, 2, 2.242, 0.4)]
    public void All_paths_start_in_a_stated_regime_with_its_volatility_and_liquidity(
        InitialRegime regime, double state, double volatility, double liquidity)
    {
        var market = new RegimeMarket(new() { InitialRegime = regime });
        var stationary = new RegimeMarket(new());

        new Harness(market, paths: 64, Hour).Start();
        new Harness(stationary, paths: 64, Hour).Start();

        Assert.All(market.State.Span.ToArray(), actual => Assert.Equal(state, actual));
        Assert.Equal(volatility, market.MarketPrice.Volatility.Span[0], 1e-12);
        Assert.Equal(liquidity, market.MarketPrice.LiquidityScale.Span[0]);
        Assert.Equal(stationary.MarketPrice.LongRunVariance.Span[0], market.MarketPrice.LongRunVariance.Span[0]);
    }

    [Theory]
    [InlineData(600)]
    [InlineData(14_400)]
    public void Transition_frequencies_match_the_generator_matrix(double seconds)
    {
        var transition = new double[9];
        MarkovGenerator.Transition(Rates, 3, seconds / Tick.SecondsPerYear, transition);
        var market = new RegimeMarket(Independent);
        var harness = new Harness(market, paths: 60_000, seconds).Start();
        var before = market.State.Span.ToArray();
        harness.Step();
        var pairs = before.Zip(market.State.Span.ToArray()).ToArray();
        for (var i = 0; i < 9; i++)
        {
            MarketRig.AssertMean(transition[i],
                [.. pairs.Where(x => x.First == i / 3).Select(x => x.Second == i % 3 ? 1.0 : 0)]);
        }
    }

    [Fact]
    public void Each_regime_has_its_own_volatility_liquidity_and_demand()
    {
        var market = new RegimeMarket(Independent);
        var harness = new Harness(market, paths: 30_000, Hour).Start();
        harness.Step(1, t => MarketRig.Draw(market.MarketPrice.Normal, harness, t));
        double[] volatility = [0.294, 0.803, 2.242];
        double[] liquidity = [1, 0.8, 0.4];
        double[] demand = [1, 1.3, 3];
        for (var state = 0; state < 3; state++)
        {
            int[] paths = [.. Enumerable.Range(0, harness.Paths).Where(i => market.State.Span[i] == state)];
            double[] logs = [.. paths.Select(i => Math.Log(market.MarketPrice.Price.Span[i] / 2000))];
            var variance = volatility[state] * volatility[state] / 8760;
            MarketRig.AssertMean(-variance / 2, logs);
            MarketRig.AssertMean(variance, [.. logs.Select(x => Math.Pow(x + variance / 2, 2))]);
            Assert.All(paths, i => Assert.Equal(
                (liquidity[state], demand[state], state == 2 ? 1.0 : 0),
                (market.MarketPrice.LiquidityScale.Span[i], market.MarketPrice.DemandScale.Span[i],
                    market.IsTurbulent.Span[i])));
        }
    }

    [Fact]
    public void Jumps_occur_only_in_their_regime_and_the_price_remains_a_martingale()
    {
        var p = Independent with
        {
            TurbulentJumpIntensity = new(2000),
            CalmVolatility = new(0), ElevatedVolatility = new(0), TurbulentVolatility = new(0),
        };
        var (market, harness) = MarketRig.Run(new RegimeMarket(p), ticks: 1, paths: 20_000, Hour);
        for (var i = 0; i < harness.Paths; i++)
        {
            Assert.True(market.State.Span[i] == 2 || market.MarketPrice.Price.Span[i] == 2000);
        }

        MarketRig.AssertMean(2000, market.MarketPrice.Price.Span.ToArray());
    }

    [Fact]
    public void Markets_have_the_same_regime_only_if_it_is_shared()
    {
        Assert.Equal(States(true, "a"), States(true, "b"));
        Assert.NotEqual(States(false, "a"), States(false, "b"));

        static double[] States(bool isShared, string name)
        {
            // Each instance has its own random stream, and the shared stream has the same key in both.
            var market = new RegimeMarket(new() { IsShared = isShared });
            var harness = new Harness(market, paths: 64, Hour).Start();
            var key = PhiloxKey.Create(1, name);
            for (var tick = 0; tick < 20; tick++)
            {
                market.Step(new Tick(tick, 20, Hour, 0, harness.Paths, key, PhiloxKey.Create(1, "")));
            }

            return market.State.Span.ToArray();
        }
    }

    [Fact]
    public void The_turbulent_regime_raises_the_correlation()
    {
        // With a weight of 1 in the turbulent regime, two independent markets move identically in that regime only.
        var p = new RegimeMarket.Parameters { TurbulentStress = new(1) };
        var a = Returns(p, 1, out var state);
        var b = Returns(p, 2, out _);
        for (var i = 0; i < a.Length; i++)
        {
            Assert.Equal(state[i] == 2, a[i] == b[i]);
        }

        static double[] Returns(RegimeMarket.Parameters p, int stream, out double[] state)
        {
            var market = new RegimeMarket(p);
            var harness = new Harness(market, paths: 2_000, Hour).Start();
            harness.Step(1, t => MarketRig.Draw(market.MarketPrice.Normal, harness, t, stream));
            state = market.State.Span.ToArray();
            return market.MarketPrice.Price.Span.ToArray();
        }
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_prices()
    {
        var p = Independent with { TurbulentJumpIntensity = new(500) };
        var (market, _) = MarketRig.Run(new RegimeMarket(p), ticks: 50, paths: 4, Hour);

        Assert.Equal(Pinned, market.MarketPrice.Price.Span[..4].ToArray());
        Assert.Equal([0, 0, 1, 1], market.State.Span[..4].ToArray());
    }

    private static readonly double[] Pinned =
        [1963.0897829757403, 1827.9914012389099, 1922.3659647549307, 2118.76478161062];
}
