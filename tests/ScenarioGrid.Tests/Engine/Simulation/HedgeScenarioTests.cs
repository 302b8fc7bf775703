using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests of an option vault and its hedger in a market without costs or jumps.</summary>
[Trait("Run", "Nightly")]
public class HedgeScenarioTests
{
    private const double Volatility = 0.8;
    private const int Hedges = 168;

    /// <summary>
    /// E. Derman and M. Kamal, "When you cannot hedge continuously" (1999): the hedging error of an option at the money
    /// is sqrt(pi / 4) * vega * volatility / sqrt(number of hedges).
    /// </summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("1h", "kind: delta-hedger, router: pool")]
    [InlineData("20m", "kind: delta-hedger, router: pool")]
    [InlineData("1h", "kind: delta-hedger, router: router")]
    [InlineData("1h", "kind: option-hedger, router: pool, desk: desk, hedgeRatio: 0")]
    public void The_error_of_an_hourly_hedge_matches_the_closed_form(string tick, string hedger)
    {
        var vega = Math.Sqrt(7 / 365.0 / (2 * Math.PI));
        var expected = Math.Sqrt(Math.PI / 4) * vega * Volatility / Math.Sqrt(Hedges);

        var (mean, deviation) = GetLoss(tick, hedger);

        Assert.Equal(expected, deviation, 0.12 * expected);
        Assert.Equal(0, mean, 0.15 * expected);
    }

    [Fact]
    public void A_book_that_buys_back_its_own_options_has_no_risk()
    {
        var (mean, deviation) = GetLoss("1h", "kind: option-hedger, router: pool, desk: desk, hedgeRatio: 1");

        Assert.Equal(0, deviation, 2e-5);
        Assert.Equal(0, mean, 2e-5);
    }

    /// <summary>Returns the loss of a vault that sells a one-week call at the money on each of its tokens.</summary>
    private static (double Mean, double Deviation) GetLoss(string tick, string hedger)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: hedge
            seed: 1
            paths: 512
            scenario:
              horizon: 7d
              tick: {{tick}}
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 80 %/yr}
                pool: {kind: constant-product-venue, market: eth, liquidity: 100B USD, fee: 0, turnover: 0 /yr,
                       liquiditySpeed: 0 /yr}
                router: {kind: optimal-router, market: eth, venues: [pool]}
                feed: {kind: push-feed, market: eth, nodes: 1, nodeBias: 0, nodeNoise: 0, nodeDelay: 0s,
                       nodeAvailability: 1, deviation: 0, latency: 0s}
                surface: {kind: volatility-surface, market: eth, premium: 0, curvature: 0}
                desk: {kind: option-market-maker, market: eth, surface: surface, expiries: 1, strikes: 2, tenor: 7d,
                       strikeSpacing: 0, spread: 0, fee: 0}
                vault: {kind: option-vault, oracle: feed, surface: surface, sells: calls, capital: 1M USD, leverage: 1,
                        tenor: 7d, rollTime: 0s, strikeDistance: 0, spread: 0, failedAuctionShare: 0}
                hedger: {book: vault, interval: 1h, {{hedger}}}
            objectives:
              loss: minimise vault.lost.mean
            limits:
              - vault.lost.sd < 1
            """);
        var result = CellRunner.Run(new ScenarioPlan(campaign), [0]).Single();
        Assert.Null(result.Error);
        double Get(string statistic) => result.At(
            campaign.IndexOfMeasure("vault.lost"), campaign.Statistics.ToList().IndexOf(statistic),
            campaign.Statistics.Count).Value;
        return (Get("mean"), Get("sd"));
    }
}
