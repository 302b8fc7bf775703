using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class KouJumpMarketTests
{
    private const double Day = 86_400;

    private static readonly KouJumpMarket.Parameters WithJumps = new() { Market = new() { Spot = new(100) } };

    [Theory]
    [InlineData(1, 200_000, 1)]
    [InlineData(8, 50_000, 1)]
    [InlineData(2, 50_000, 5)]
    public void Daily_returns_have_the_cumulants_of_the_Kou_model(int ticks, int paths, double multiple)
    {
        var (market, _) = MarketRig.Run(new KouJumpMarket(WithJumps), ticks, paths, Day / ticks,
            (m, h) => h.Set(m.MarketPrice.VolatilityMultiple, multiple));

        var c = KouCumulants.Compute(multiple * multiple / 365, 0, 0.7, 15, 0.4, 20, 15);
        MarketRig.AssertCumulants(market, 100, [c.First, c.Second, c.Third, c.Fourth]);
    }

    [Fact]
    public void The_simulated_call_price_matches_the_closed_form()
    {
        var p = WithJumps with { JumpIntensity = new(40), DownRate = new(8), UpRate = new(15) };
        var (market, _) = MarketRig.Run(new KouJumpMarket(p), ticks: 1, paths: 300_000, 30 * Day);
        const double years = 30.0 / 365;

        MarketRig.AssertMean(
            LewisOption.Call(100, 95, years, 0, 0, z => CharacteristicFunctions.Kou(z, years, 0.7, 40, 0.4, 15, 8)),
            [.. market.MarketPrice.Price.Span.ToArray().Select(s => Math.Max(s - 95, 0))]);
    }

    [Theory]
    [InlineData(0, -1)]
    [InlineData(1, 1)]
    public void An_up_share_of_0_or_1_sends_all_jumps_in_one_direction(double upShare, int sign)
    {
        // Without diffusion, the return minus the compensating drift consists only of jumps.
        var p = WithJumps with { Volatility = new(0), UpShare = new(upShare), JumpIntensity = new(200) };
        var (market, _) = MarketRig.Run(new KouJumpMarket(p), ticks: 1, paths: 400, Day);
        var drift = -200 * KouCumulants.Growth(upShare, upRate: 20, downRate: 15) / 365;
        double[] jumps = [.. market.MarketPrice.Price.Span.ToArray().Select(s => sign * (Math.Log(s / 100) - drift))];

        Assert.All(jumps, j => Assert.True(j > -1e-12));
        Assert.Contains(jumps, j => j > 0.01);
        Assert.Contains(jumps, j => j < 1e-12);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_prices()
    {
        var p = WithJumps with { JumpIntensity = new(500) };
        var (market, _) = MarketRig.Run(new KouJumpMarket(p), ticks: 50, paths: 4, seconds: 3600);

        Assert.Equal(Pinned, market.MarketPrice.Price.Span[..4].ToArray());
    }

    private static readonly double[] Pinned =
        [102.54200764758343, 85.399997189535952, 100.29646345367948, 130.08584043847523];
}
