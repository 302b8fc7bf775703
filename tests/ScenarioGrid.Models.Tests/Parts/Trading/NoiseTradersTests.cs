using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Testing.StandardErrors;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;
using Book = ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Tests of noise traders at pools and order books.</summary>
[Trait("Run", "Nightly")]
public partial class NoiseTradersTests
{
    private const int Paths = 4000;
    private const int Ticks = 20;

    [Fact]
    public void Noise_volume_is_proportional_to_volatility()
    {
        foreach (var (volatility, multiple) in new[] { (0.93, 1.0), (1.86, 2.0) })
        {
            var (venue, harness) = Make(
                new() { Arbitrage = false, Providers = new() { LiquiditySpeed = new(0) }, Turnover = new(36.5) },
                10_000, 600);
            harness.Set(venue.VenuePorts.MarketVolatility, volatility).Step();
            AssertMean(multiple * 36.5 * 1e8 * 600 / Tick.SecondsPerYear, venue.VenuePorts.Volume.Span.ToArray());
            AssertMean(0, venue.VenuePorts.NetFlow.Span.ToArray(), 100);
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(0)]
    [InlineData(0.6)]
    public void Mean_noise_volume_does_not_depend_on_self_excitation(double excitation)
    {
        var (venue, harness) = Book.Make(Book.Quiet with
        {
            Users = new() { Excitation = new(excitation), ExcitationTime = new(60), TradeSize = new(20_000) },
            Turnover = new(3650),
        }, Paths, 600);
        AssertMean(3650 * 50e6 * 600 / Tick.SecondsPerYear * Ticks, Volumes(venue, harness));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Self_excitation_increases_the_variance_of_volume()
    {
        // Over periods much longer than the excitation time, the variance of the count is 1/(1 - 0.6)^2 = 6.25 times
        // that of a Poisson count. Random trade sizes add variance in both cases, which lowers the ratio.
        Assert.InRange(RelativeVariance(0.6) / RelativeVariance(0), 2, 6.25);

        static double RelativeVariance(double excitation)
        {
            var (venue, harness) = Book.Make(Book.Quiet with
            {
                Users = new() { Excitation = new(excitation), TradeSize = new(100_000) }, Turnover = new(1825),
            }, Paths, 600);
            var (mean, variance) = Moments(Volumes(venue, harness));
            return variance / (mean * mean);
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void Self_excitation_at_a_pool_raises_the_variance_but_not_the_mean(string curve)
    {
        // Over periods much longer than the excitation time, the variance of the count is 1/(1 - 0.6)^2 = 6.25 times
        // that of a Poisson count. The large median caps all trades at the same size, so volume tracks the count.
        var poisson = VolumeMoments(0);
        var excited = VolumeMoments(0.6);
        Assert.Equal(poisson.Mean, excited.Mean, 4 * Math.Sqrt((poisson.Variance + excited.Variance) / 2000));
        Assert.InRange(excited.Variance / poisson.Variance, 3, 7);

        (double Mean, double Variance) VolumeMoments(double excitation)
        {
            var (venue, harness) = Make(curve, new()
            {
                Arbitrage = false, Providers = new() { LiquiditySpeed = new(0) }, Turnover = new(200),
                Users = new() { TradeSize = new(1e7), Excitation = new(excitation) },
            }, 2000, 600);
            return Moments(Volumes(venue, harness));
        }
    }

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void Noise_volume_peaks_at_the_busiest_time_of_day(string curve)
    {
        var (venue, harness) = Make(curve, new()
        {
            Arbitrage = false, Providers = new() { LiquiditySpeed = new(0) }, Turnover = new(36.5),
            Users = new() { IntradayAmplitude = new(0.5) },
        }, 2000, 3600);
        double At(int hour)
        {
            harness.Step(hour + 1 - harness.Ticks);
            return venue.VenuePorts.Volume.Span.ToArray().Average();
        }

        Assert.Equal(1 / 3.0, At(4) / At(16), 0.03);
    }

    /// <summary>Returns each path's total volume over several ticks, after a warm-up for the self-excitation.</summary>
    private static double[] Volumes(Venue venue, Harness harness)
    {
        harness.Set(venue.VenuePorts.MarketVolatility, 0.93).Step(10);
        var volumes = new double[harness.Paths];
        for (var tick = 0; tick < Ticks; tick++)
        {
            harness.Step();
            for (var path = 0; path < volumes.Length; path++)
            {
                volumes[path] += venue.VenuePorts.Volume.Span[path];
            }
        }

        return volumes;
    }

    private static (double Mean, double Variance) Moments(double[] sample)
    {
        var mean = sample.Average();
        return (mean, sample.Average(v => (v - mean) * (v - mean)));
    }
}
