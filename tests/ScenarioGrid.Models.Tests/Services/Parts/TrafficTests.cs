using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;
using static ScenarioGrid.Testing.StandardErrors;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services.Parts;

public class TrafficTests
{
    /// <summary>
    /// With an elasticity of 1.5, four times the volatility gives eight times the load. A volatility of 0 means that
    /// the pool has no market.
    /// </summary>
    [Theory]
    [InlineData(0, 10)]
    [InlineData(0.93, 10)]
    [InlineData(4 * 0.93, 80)]
    [InlineData(100 * 0.93, 500)]
    public void Volatility_raises_the_load_by_its_elasticity_up_to_a_limit(double volatility, double rate)
    {
        var source = new TrafficSource(new() { BaseLoad = new(10), BurstMultiple = new(1) });
        new Harness(source).Set(source.Traffic.MarketVolatility, volatility).Start().Step();
        Assert.Equal(rate, source.Rate.Span[0], 1e-12 * rate);
    }

    /// <summary>
    /// The traffic starts calm. With mean durations of 100 s (calm) and 50 s (burst), the burst probability approaches
    /// 1/3 at a rate of 0.03 per second.
    /// </summary>
    [Theory]
    [InlineData(1, 20)]
    [InlineData(20, 1)]
    [InlineData(1, 5000)]
    public void The_burst_probability_does_not_depend_on_the_tick_length(int ticks, double seconds)
    {
        var source = new TrafficSource(new()
        {
            BaseLoad = new(10), BurstMultiple = new(5), BurstGap = new(100), BurstLength = new(50),
        });
        new Harness(source, paths: 16_384, seconds).Start().Step(ticks);
        var share = (1 - Math.Exp(-0.03 * ticks * seconds)) / 3;
        AssertShare(share, source.Traffic.IsBurst.Mean(), 16_384);
        Assert.Equal(10 * (1 + 4 * source.Traffic.IsBurst.Mean()), source.Rate.Mean(), 1e-9);
    }

    [Fact]
    public void Market_volatility_raises_the_arrival_rate_of_a_pool()
    {
        var pool = new ServicePool(Gateway with
        {
            Retry = Gateway.Retry with { Retries = new(0) },
            Traffic = Gateway.Traffic with { BaseLoad = new(10) },
        });
        var harness = Run(pool, paths: 64).Set(pool.Traffic.MarketVolatility, 4 * 0.93);
        Assert.Equal(80, Total(pool, harness, ticks: 100, s => s.Arrivals) / 6400, 1.0);
    }

    [Fact]
    public void Bursts_raise_the_mean_arrival_rate_of_a_pool()
    {
        var pool = new ServicePool(Gateway with
        {
            Retry = Gateway.Retry with { Retries = new(0) },
            Traffic = Gateway.Traffic with
            {
                BaseLoad = new(10),
                BurstMultiple = new(5),
                BurstGap = new(100),
                BurstLength = new(50),
            },
            Resolution = ServicePool.QueueModel.MeanField,
        });
        var harness = Run(pool, paths: 128, seconds: 20);
        Assert.Equal(10 * (1 + 4.0 / 3), Total(pool, harness.Step(50), ticks: 400, s => s.Arrivals) / (400 * 128), 1.0);
    }

    private sealed class TrafficSource(TrafficParameters p) : Component
    {
        public Traffic Traffic { get; } = new(p);

        public Lane<PerSecond> Rate { get; } = Lane.State<PerSecond>();

        protected override void BeginTick(in Tick tick) => Traffic.Begin(tick);

        protected override void Step(in Tick tick, int i) => Rate[i] = Traffic.NextRate(tick, i, 0);
    }
}
