using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Parts.Services;

public class TrafficTests
{
    /// <summary>Elasticity 1.5: four times the volatility is eight times the load. 0 is a pool without a
    /// market.</summary>
    [Theory]
    [InlineData(0, 10)]
    [InlineData(0.93, 10)]
    [InlineData(4 * 0.93, 80)]
    [InlineData(100 * 0.93, 500)]
    public void Volatility_raises_the_load_by_its_elasticity_up_to_a_limit(double volatility, double rate)
    {
        var street = new Street(new() { BaseLoad = new(10), BurstMultiple = new(1) });
        new Harness(street).Set(street.Traffic.MarketVolatility, volatility).Start().Step();
        Assert.Equal(rate, street.Rate.Span[0], 1e-12 * rate);
    }

    /// <summary>Calm at the start; 100 s of calm and 50 s of burst make three hundredths of the difference go a
    /// second.</summary>
    [Theory]
    [InlineData(1, 20)]
    [InlineData(20, 1)]
    [InlineData(1, 5000)]
    public void Bursts_take_their_share_of_time_whatever_the_tick(int ticks, double seconds)
    {
        var street = new Street(new()
        {
            BaseLoad = new(10), BurstMultiple = new(5), BurstGap = new(100), BurstLength = new(50),
        });
        new Harness(street, 16_384, seconds).Start().Step(ticks);
        var share = (1 - Math.Exp(-0.03 * ticks * seconds)) / 3;
        AssertShare(share, street.Traffic.IsBurst.Mean(), 16_384);
        Assert.Equal(10 * (1 + 4 * street.Traffic.IsBurst.Mean()), street.Rate.Mean(), 1e-9);
    }

    [Fact]
    public void Volatile_markets_bring_a_pool_its_requests()
    {
        var pool = new ServicePool(Gateway with
        {
            Retry = Gateway.Retry with { Retries = new(0) },
            Traffic = Gateway.Traffic with { BaseLoad = new(10) },
        });
        var harness = Run(pool, 64).Set(pool.Traffic.MarketVolatility, 4 * 0.93);
        Assert.Equal(80, Total(pool, harness, 100, s => s.Arrivals) / 6400, 1.0);
    }

    [Fact]
    public void Bursts_bring_a_pool_their_share_of_requests()
    {
        var pool = new ServicePool(Gateway with
        {
            Retry = Gateway.Retry with { Retries = new(0) },
            Traffic = Gateway.Traffic with { BaseLoad = new(10), BurstMultiple = new(5), BurstGap = new(100),
                BurstLength = new(50) },
        });
        var harness = Run(pool, 128, 20);
        Assert.Equal(10 * (1 + 4.0 / 3), Total(pool, harness.Step(50), 400, s => s.Arrivals) / (400 * 128), 1.0);
    }

    private sealed class Street(TrafficParameters p) : Component
    {
        public Traffic Traffic { get; } = new(p);

        public Lane<PerSecond> Rate { get; } = Lane.State<PerSecond>();

        protected override void Begin(in Tick tick) => Traffic.Begin(tick);

        protected override void Step(in Tick tick, int i) => Rate[i] = Traffic.Next(tick, i, 0);
    }
}
