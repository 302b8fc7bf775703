using ScenarioGrid.Models.Bonds;
using ScenarioGrid.Models.Tests.Markets;
using Parameters = ScenarioGrid.Models.Bonds.PrincipalTokenMarket.Parameters;

namespace ScenarioGrid.Models.Tests.Bonds;

public class PrincipalTokenMarketTests
{
    private const double Day = 86_400;

    private static readonly Parameters ConstantYield = new()
    {
        Maturity = new(100 * Day), Yield = new(0.12), YieldVolatility = new(0), JumpIntensity = new(0),
        SlashIntensity = new(0),
    };

    [Fact]
    public void At_a_constant_yield_the_price_converges_to_face_value()
    {
        foreach (var day in new[] { 1, 40, 100, 120 })
        {
            var (market, _) = MarketRig.Run(new PrincipalTokenMarket(ConstantYield), day, 8, Day);
            var expected = Math.Exp(-0.12 * Math.Max(100 - day, 0) / 365);
            Assert.Equal(expected, market.MarketPrice.Price.Span[0], 1e-12);
            Assert.Equal(1 - expected, market.YieldTokenPrice.Span[0], 1e-12);
        }
    }

    [Fact]
    public void A_yield_shift_lowers_the_log_price_by_its_size_times_the_time_to_maturity()
    {
        var (market, _) = MarketRig.Run(
            new PrincipalTokenMarket(ConstantYield), 10, 8, Day, (m, h) => h.Set(m.RateShift, 0.3));

        Assert.Equal(Math.Exp(-0.42 * 90 / 365), market.MarketPrice.Price.Span[0], 1e-12);
    }

    [Fact]
    public void A_token_is_worth_no_more_than_its_backing()
    {
        var p = ConstantYield with { SlashIntensity = new(2), SlashShare = new(0.3) };
        var (market, _) = MarketRig.Run(new PrincipalTokenMarket(p), 30, 4000, Day);
        var prices = market.MarketPrice.Price.Span.ToArray();
        var peaks = market.IndexPeak.Span.ToArray();
        var backings = market.Index.Span.ToArray().Zip(peaks, (index, peak) => index / peak).ToArray();

        var discountFactor = Math.Exp(-0.12 * 70 / 365);
        Assert.All(prices, (price, path) => Assert.Equal(Math.Min(discountFactor, backings[path]), price, 1e-12));
        var slashed = backings.Select(backing => backing < 0.99 ? 1.0 : 0).ToArray();
        MarketRig.AssertMean(1 - Math.Exp(-2 * 30 / 365.0), slashed);
    }

    [Fact]
    public void A_token_follows_the_price_of_its_asset()
    {
        var (market, _) = MarketRig.Run(
            new PrincipalTokenMarket(ConstantYield), 10, 8, Day, (m, h) => h.Set(m.UnderlyingPrice, 0.7));

        Assert.Equal(0.7 * Math.Exp(-0.12 * 90 / 365), market.MarketPrice.Price.Span[0], 1e-12);
        Assert.Equal(0.7, market.FaceValue.Span[0], 1e-12);
    }

    // In Vasicek's model (1977), the variance after t years is volatility^2 * (1 - exp(-2 * speed * t)) / (2 * speed).
    [Fact]
    public void The_yield_has_the_moments_of_its_process()
    {
        var p = ConstantYield with { Yield = new(1), YieldVolatility = new(0.2), YieldReversion = new(5) };
        var (market, _) = MarketRig.Run(new PrincipalTokenMarket(p), 60, 20_000, Day);
        var yields = market.Yield.Span.ToArray();

        MarketRig.AssertMean(1, yields);
        var variance = 0.04 * (1 - Math.Exp(-10 * 60 / 365.0)) / 10;
        MarketRig.AssertMean(variance, [.. yields.Select(y => (y - 1) * (y - 1))]);
    }

    [Fact]
    public void Price_impact_fades_to_zero_at_maturity()
    {
        var p = ConstantYield with
        {
            Market = ConstantYield.Market with { Feedback = new(1), DailyVolume = new(1e6) },
            YieldVolatility = new(0.1),
        };
        double Price(int days, double flow)
        {
            var market = new PrincipalTokenMarket(p);
            var harness = new Harness(market, paths: 8, seconds: Day).Start();
            harness.Step(days, t => harness.Set(market.MarketPrice.NetFlow, t == 0 ? flow : 0));
            return market.MarketPrice.Price.Span[0];
        }

        var logImpact = Math.Log(Price(1, -1e6) / Price(1, 0));
        Assert.True(logImpact < -1e-4, $"{logImpact}");
        Assert.Equal(logImpact * 50 / 99, Math.Log(Price(50, -1e6) / Price(50, 0)), 1e-9);
        Assert.Equal(1, Price(100, -1e6), 1e-12);
    }
}
