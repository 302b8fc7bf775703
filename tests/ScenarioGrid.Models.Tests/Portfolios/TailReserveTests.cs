using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Portfolios;
using ScenarioGrid.Models.Tests.Kernel;
using ScenarioGrid.Models.Tests.Markets;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class TailReserveTests
{
    private const double Day = 86_400, Variance = 0.5628;

    private static readonly TailReserve.Parameters Jumpy = new()
    {
        Position = new(1e6), Volatility = new(0.6), JumpIntensity = new(12), JumpMean = new(-0.05),
        JumpVolatility = new(0.12),
    };

    /// <summary>Expected shortfall of a day at 99 %: 10.5 % of a normal return, 19.3 % of one with jumps of the same
    /// variance (independent evaluation with 36 digits).</summary>
    [Fact]
    public void Lognormal_prices_ask_for_half_of_what_jumps_need()
    {
        var (desk, _) = Run(Jumpy);
        Assert.Equal(1.8275915, desk.TailMultiple.Span[0], 1e-7);
        Assert.Equal(1e6 * (1 - Math.Exp(-0.1054152135559)), desk.Reserve.Span[0], 15.0);
        Assert.Equal(1, Run(Jumpy with { JumpIntensity = new(0) }).Desk.TailMultiple.Span[0], 1e-12);
    }

    [Fact]
    public void What_a_day_loses_beyond_the_reserve_is_uncovered()
    {
        var (desk, harness) = Run(Jumpy);
        var reserve = desk.Reserve.Span[0];
        harness.Set(desk.MarketPrice, 80).Step(23);
        Assert.Equal(0, desk.Breaches.Span[0]);
        harness.Step();
        Assert.Equal(1, desk.Breaches.Span[0]);
        Assert.Equal(200_000 - reserve, desk.Uncovered.Span[0], 1e-6);
        harness.Step(24);
        Assert.Equal((0, 0), (desk.Breaches.Span[0], desk.Uncovered.Span[0]));
    }

    /// <summary>Days beyond the reserve, by the distribution of a return with jumps, are thrice as many as a lognormal
    /// price has.</summary>
    [Fact]
    public void Jumps_break_the_reserve_more_often()
    {
        double Share(Market market)
        {
            var (run, _) = MarketRig.Run(market, 1, 200_000, Day);
            return run.MarketPrice.Price.Span.ToArray().Count(x => x < 100 * Math.Exp(-0.1054152135559)) / 200_000.0;
        }

        var calm =
            Share(new GbmMarket(new() { Market = new() { Spot = new(100) }, Volatility = new(Math.Sqrt(Variance)) }));
        var jumpy = Share(new MertonJumpMarket(new()
        {
            Market = new() { Spot = new(100) }, Volatility = new(0.6), JumpIntensity = new(12), JumpMean = new(-0.05),
            JumpVolatility = new(0.12),
        }));
        Assert.Equal(Gaussian.Cdf(-(0.1054152135559 - Variance / 730) / Math.Sqrt(Variance / 365)), calm, 5e-4);
        Assert.InRange(jumpy, 2.5 * calm, 4 * calm);
    }

    private static (TailReserve Desk, Harness Harness) Run(TailReserve.Parameters p)
    {
        var desk = new TailReserve(p);
        return (desk, new Harness(desk, seconds: 3600).Set(desk.MarketPrice, 100).Set(desk.MarketVariance, Variance)
            .Start());
    }
}
