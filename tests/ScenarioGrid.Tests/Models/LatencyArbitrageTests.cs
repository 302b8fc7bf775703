using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models;

public class LatencyArbitrageTests
{
    [Fact]
    public void Arbitrageurs_reuse_a_cap_whenever_the_oracle_catches_up_within_a_long_tick() =>
        Assert.InRange(GetLoss("1h") / GetLoss("1m"), 0.75, 1.25);

    private static double GetLoss(string tick) => CampaignRun.Means($$"""
        version: 1
        campaign: arbitrage
        paths: 128
        scenario:
          horizon: 12h
          tick: {{tick}}
          instances:
            eth: {kind: gbm-market, volatility: 150 %/yr}
            feed: {kind: push-feed, market: eth}
            pool: {kind: pool-perpetuals, oracle: feed, market: eth, informedVolume: 20k USD/s, openInterestCap: 2M USD}
        objectives: {loss: minimise pool.latencyArbitrageLoss.mean}
        """)("pool.latencyArbitrageLoss");
}
