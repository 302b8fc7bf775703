using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Portfolios;
using ScenarioGrid.Models.Tests.Markets;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class TailReserveTests
{
    private const double Day = 86_400;
    /// <summary>Annual variance of the diffusion and the jumps together.</summary>
    private const double Variance = 0.5628;

    /// <summary>Log fall in one day that the reserve covers.</summary>
    private const double CoveredLogFall = 0.1054152135559;

    /// <summary>The one-day expected shortfall at 99 % of a normal return is 10.5 %.</summary>
    [Fact]
    public void The_reserve_is_the_expected_shortfall_of_a_lognormal_price() =>
        Assert.Equal(1e6 * (1 - Math.Exp(-CoveredLogFall)), Run().Model.Reserve.Span[0], 15.0);

    [Fact]
    public void A_daily_loss_beyond_the_reserve_is_uncovered()
    {
        var (model, harness) = Run();
        var reserve = model.Reserve.Span[0];
        harness.Set(model.MarketPrice, 80).Step(23);
        Assert.Equal(0, model.Breaches.Span[0]);
        harness.Step();
        Assert.Equal(1, model.Breaches.Span[0]);
        Assert.Equal(200_000 - reserve, model.Uncovered.Span[0], 1e-6);
        harness.Step(24);
        Assert.Equal((0, 0), (model.Breaches.Span[0], model.Uncovered.Span[0]));
    }

    /// <summary>
    /// With jumps, losses exceed the reserve on about three times as many days as with a lognormal price.
    /// </summary>
    [Fact]
    public void Jumps_breach_the_reserve_more_often()
    {
        double BreachShare(Market market)
        {
            var (run, _) = MarketRig.Run(market, 1, 200_000, Day);
            return run.MarketPrice.Price.Span.ToArray().Count(x => x < 100 * Math.Exp(-CoveredLogFall)) / 200_000.0;
        }

        var lognormal = BreachShare(new GbmMarket(new()
        {
            Market = new() { Spot = new(100) }, Volatility = new(Math.Sqrt(Variance)),
        }));
        var withJumps = BreachShare(new MertonJumpMarket(new()
        {
            Market = new() { Spot = new(100) }, Volatility = new(0.6), JumpIntensity = new(12), JumpMean = new(-0.05),
            JumpVolatility = new(0.12),
        }));
        var expected = Gaussian.Cdf(-(CoveredLogFall - Variance / (2 * 365)) / Math.Sqrt(Variance / 365));
        Assert.Equal(expected, lognormal, 5e-4);
        Assert.InRange(withJumps, 2.5 * lognormal, 4 * lognormal);
    }

    private static (TailReserve Model, Harness Harness) Run()
    {
        var model = new TailReserve(new() { Position = new(1e6) });
        var harness = new Harness(model, seconds: 3600).Set(model.MarketPrice, 100).Set(model.MarketVariance, Variance);
        return (model, harness.Start());
    }
}
