using ScenarioGrid.Models.Chains;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Tests.Markets;

/// <summary>Properties that hold for every market, whatever its price process.</summary>
public class MarketTests
{
    private const double Day = 86_400;

    /// <summary>Markets whose price is a martingale. The peg market is excluded because it reverts to par.</summary>
    public static TheoryData<string> Martingales { get; } =
        ["gbm-market", "merton-jump-market", "kou-jump-market", "heston-market", "bates-market", "regime-market"];

    [Theory]
    [MemberData(nameof(Martingales))]
    public void The_price_is_a_martingale(string kind)
    {
        foreach (var (multiple, stress, systemic) in new[] { (1.0, 0.0, 0.0), (1.5, 0.4, 30) })
        {
            var market = Create(kind, ("systemicIntensity", systemic), ("systemicLoading", -0.7));
            MarketRig.Run(market, ticks: 20, paths: 20_000, Day / 4,
                (m, h) => h.Set(m.MarketPrice.VolatilityMultiple, multiple)
                    .Set(m.MarketPrice.CorrelationStress, stress));
            MarketRig.AssertMean(2000, market.MarketPrice.Price.Span.ToArray());
        }
    }

    [Theory]
    [MemberData(nameof(Martingales))]
    public void The_expected_price_grows_at_the_drift(string kind)
    {
        var market = Create(kind, ("drift", 3));
        MarketRig.Run(market, ticks: 10, paths: 20_000, Day);

        MarketRig.AssertMean(2000 * Math.Exp(30.0 / 365), market.MarketPrice.Price.Span.ToArray());
    }

    [Theory]
    [MemberData(nameof(Martingales))]
    public void Scaling_the_spot_price_scales_every_price(string kind)
    {
        var one = Create(kind);
        var other = Create(kind, ("spot", 2000 * 1024));
        MarketRig.Run(one, ticks: 30, paths: 16, seconds: 3600);
        MarketRig.Run(other, ticks: 30, paths: 16, seconds: 3600);

        Assert.Equal(one.MarketPrice.Price.Span.ToArray().Select(x => x * 1024),
            other.MarketPrice.Price.Span.ToArray());
        Assert.Equal(one.MarketPrice.Drawdown.Span.ToArray(), other.MarketPrice.Drawdown.Span.ToArray());
    }

    [Theory]
    [MemberData(nameof(Martingales))]
    public void A_small_run_reproduces_the_first_paths_of_a_large_run(string kind)
    {
        var large = Create(kind, ("systemicIntensity", 300));
        var small = Create(kind, ("systemicIntensity", 300));
        MarketRig.Run(large, ticks: 30, paths: 1024, seconds: 3600);
        MarketRig.Run(small, ticks: 30, paths: 256, seconds: 3600);

        Assert.Equal(large.MarketPrice.Price.Span[..256].ToArray(), small.MarketPrice.Price.Span.ToArray());
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Martingales))]
    public void Realised_volatility_starts_at_the_model_volatility_and_stays_near_it(string kind)
    {
        // Regimes and stochastic variances differ between paths, so compare the mean over many paths.
        var market = Create(kind, ("volatilityHalfLife", 12 * 3600));
        var harness = new Harness(market, paths: 20_000, seconds: 3600).Start();
        var start = market.MarketPrice.Variance.Span[0];
        harness.Step(96, t => MarketRig.Draw(market.MarketPrice.Normal, harness, t));

        var mean = market.MarketPrice.Variance.Span.ToArray().Average();
        Assert.InRange(mean, 0.85 * start, 1.15 * start);
    }

    /// <summary>
    /// The whipsaw has an annualised volatility of 400 %, against a normal level of 93 %. It raises the realised
    /// volatility but has no lasting effect on the price.
    /// </summary>
    [Fact]
    public void A_whipsaw_raises_realised_volatility_and_reverts()
    {
        var still = Create("gbm-market", ("volatility", 0));
        MarketRig.Run(still, ticks: 24 * 60, paths: 2000, seconds: 60, (m, h) => h.Set(m.MarketPrice.Whipsaw, 4));
        double[] logs = [.. still.MarketPrice.Price.Span.ToArray().Select(p => Math.Log(p / 2000))];

        Assert.Equal(4, Math.Sqrt(still.MarketPrice.Variance.Span.ToArray().Average()), 0.1);
        var deviation = 4 * Math.Sqrt(3600 / Math.Log(2) / 2 / Tick.SecondsPerYear);
        MarketRig.AssertMean(0, logs);
        MarketRig.AssertMean(deviation * deviation, [.. logs.Select(x => x * x)]);
    }

    [Theory]
    [MemberData(nameof(Martingales))]
    public void Only_the_regime_market_scales_liquidity_and_demand(string kind)
    {
        var market = Create(kind);
        MarketRig.Run(market, ticks: 5, paths: 64, seconds: 3600);

        Assert.Equal(kind != "regime-market", market.MarketPrice.LiquidityScale.Span.ToArray().All(x => x == 1));
        Assert.Equal(kind != "regime-market", market.MarketPrice.DemandScale.Span.ToArray().All(x => x == 1));
    }

    [Fact]
    public void Market_demand_affects_a_chain_like_the_stress_input()
    {
        var byMarket = new ProofOfStakeChain(new());
        var byStress = new ProofOfStakeChain(new());
        new Harness(byMarket).Set(byMarket.GasMarket.MarketDemand, 3).Start().Step(50);
        new Harness(byStress).Set(byStress.GasMarket.DemandMultiple, 3).Start().Step(50);

        Assert.Equal(byStress.GasMarket.BaseFee.Span.ToArray(), byMarket.GasMarket.BaseFee.Span.ToArray());
        Assert.True(byStress.GasMarket.BaseFee.Span[0] > 0);
    }

    [Fact]
    public void Market_liquidity_affects_a_venue_like_the_stress_input()
    {
        Assert.Equal(Reserve(0.4, 1), Reserve(1, 0.4));
        Assert.NotEqual(Reserve(1, 1), Reserve(1, 0.4));

        static double Reserve(double stress, double market)
        {
            var venue = new ConstantProductVenue(new());
            new Harness(venue)
                .Set(venue.VenuePorts.MarketPrice, 2000)
                .Set(venue.VenuePorts.MarketVolatility, 0.8)
                .Set(venue.VenuePorts.ChainIsUp, 1)
                .Start()
                .Set(venue.VenuePorts.LiquidityMultiple, stress)
                .Set(venue.VenuePorts.MarketLiquidity, market)
                .Step(5);
            return venue.VenuePorts.ReserveQuote.Span[0];
        }
    }

    private static Market Create(string kind, params (string Name, double Value)[] set)
    {
        var info = BuiltInComponents.Catalog.Components[kind];
        double[] values = [.. info.Parameters.Select(p => p.Default)];
        foreach (var (name, value) in set)
        {
            values[info.IndexOf(name)] = value;
        }

        return (Market)info.Create(values);
    }
}
