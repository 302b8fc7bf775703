using ScenarioGrid.Models.Tests.Kernel;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;
using Book = ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Users of pools and books.</summary>
public partial class UsersTests
{
    private const int Paths = 4000, Ticks = 20;

    [Fact]
    public void Users_trade_the_turnover_in_proportion_to_volatility()
    {
        foreach (var (volatility, pace) in new[] { (0.93, 1.0), (1.86, 2.0) })
        {
            var (venue, harness) = Make(
                new() { Arbitrage = false, Providers = new() { LiquiditySpeed = new(0) }, Turnover = new(36.5) },
                10_000, 600);
            harness.Set(venue.Exchange.MarketVolatility, volatility).Step();
            AssertMean(pace * 36.5 * 1e8 * 600 / Tick.YearSeconds, venue.Exchange.Volume.Span.ToArray());
            AssertMean(0, venue.Exchange.NetFlow.Span.ToArray(), 100);
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.6)]
    public void Users_trade_the_turnover_whatever_calls_forth_more_trades(double excitation)
    {
        var (venue, harness) = Book.Make(Book.Quiet with
        {
            Users = new() { Excitation = new(excitation), ExcitationTime = new(60), TradeSize = new(20_000) },
            Turnover = new(3650),
        }, Paths, 600);
        AssertMean(3650 * 50e6 * 600 / Tick.YearSeconds * Ticks, Volumes(venue, harness));
    }

    [Fact]
    public void Self_excitation_makes_volume_burst()
    {
        // Over times far above that of the excitation the variance of the count is 1/(1 - 0.6)^2 = 6.25 times that of a
        // Poisson count; the sizes add their own.
        Assert.InRange(Spread(0.6) / Spread(0), 2, 6.25);

        static double Spread(double excitation)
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
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void Trades_that_call_forth_others_burst_around_the_same_turnover(string curve)
    {
        // Over times far above that of the excitation the variance of the count is 1/(1 - 0.6)^2 = 6.25 times that of a
        // Poisson count. So large a median cuts all trades at the same size, which leaves the count alone.
        var (calm, burst) = (OfExcitation(0), OfExcitation(0.6));
        Assert.Equal(calm.Mean, burst.Mean, 4 * Math.Sqrt((calm.Variance + burst.Variance) / 2000));
        Assert.InRange(burst.Variance / calm.Variance, 3, 7);

        (double Mean, double Variance) OfExcitation(double excitation)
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
    public void Users_come_at_the_busy_hours(string curve)
    {
        var (venue, harness) = Make(curve, new()
        {
            Arbitrage = false, Providers = new() { LiquiditySpeed = new(0) }, Turnover = new(36.5),
            Users = new() { DaySwing = new(0.5) },
        }, 2000, 3600);
        double At(int hour)
        {
            harness.Step(hour + 1 - harness.Ticks);
            return venue.Exchange.Volume.Span.ToArray().Average();
        }

        Assert.Equal(1 / 3.0, At(4) / At(16), 0.03);
    }

    /// <summary>Volume of each path over some ticks, when trades have come to call forth others.</summary>
    private static double[] Volumes(Venue venue, Harness harness)
    {
        harness.Set(venue.Exchange.MarketVolatility, 0.93).Step(10);
        var volumes = new double[harness.Paths];
        for (var tick = 0; tick < Ticks; tick++)
        {
            harness.Step();
            for (var path = 0; path < volumes.Length; path++)
            {
                volumes[path] += venue.Exchange.Volume.Span[path];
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
