namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Whoever opens a position S at an oracle's price and then moves that price by a share e in a pool with R a
/// side gains S (e - 2 fee), and pays R e^2 / 4 to arbitrageurs and the pool's fee on both ways.</summary>
public class PoolPerpetualsScenarioTests
{
    /// <summary>R = 20M USD, e = 2 %, fees of 10 and 6 basis points and a minute's hold: a cap of 0.9M USD is the
    /// edge.</summary>
    [Theory]
    [InlineData("600k USD", false)]
    [InlineData("1.2M USD", true)]
    public void It_pays_to_move_a_price_from_a_cap_on(string cap, bool pays)
    {
        var run = CampaignRun.Means($$"""
            version: 1
            campaign: cap
            about: Test.
            seed: 7
            paths: 8
            scenario:
              horizon: 4h
              tick: 1m
              instances:
                token: {kind: gbm-market, spot: 17 USD, volatility: 1 %/yr}
                spot: {kind: constant-product-venue, market: token, liquidity: 40M USD, fee: 10 bps,
                       arbitrageTiming: next-tick, liquiditySpeed: 0 /yr}
                oracle: {kind: twap-oracle, venue: spot, window: 1m}
                perpetuals: {kind: pool-perpetuals, oracle: oracle, openInterestCap: {{cap}}}
              stress:
                - {name: push, at: 1h, attack: twap-manipulation, target: oracle, perpetuals: perpetuals,
                   targetMultiple: 1.02, collateral: 0 USD, budget: 30M USD, patience: 2h, holdTime: 0s}
            objectives:
              robustness: minimise perpetuals.manipulated.mean
              scalability: maximise push.success.mean
            """);
        Assert.Equal(pays, run("push.success") > 0.5);
        Assert.Equal(pays, run("perpetuals.manipulated") > 0);
    }
}
