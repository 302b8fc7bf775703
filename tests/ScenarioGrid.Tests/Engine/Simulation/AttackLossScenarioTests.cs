namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A compromised host reports a false price to a feed, and an attacker borrows against that price.</summary>
public class AttackLossScenarioTests
{
    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    [InlineData("maker-lending")]
    [InlineData("liquity-lending")]
    public void Every_lender_reports_the_bad_debt_caused_by_the_attacker(string kind)
    {
        var mean = CampaignRun.Means($$"""
            version: 1
            campaign: attack-loss
            seed: 1
            paths: 16
            scenario:
              horizon: 14d
              tick: 10m
              instances:
                luna: {kind: gbm-market, spot: 80 USD, volatility: 1 %/yr}
                pool: {kind: constant-product-venue, market: luna, liquidity: 500M USD}
                host: {kind: shared-host, takeoverRate: 0 /yr, outageRate: 0 /yr}
                feed: {kind: push-feed, market: luna, host: host}
                lender: {kind: {{kind}}, oracle: feed, router: pool, debt: 1M USD, initialUtilisation: 5 %}
              stress:
                - {at: 1d, shock: host-takeover, host: host, for: 6h}
                - {at: 1d, attack: stale-price-borrow, lending: lender, venue: pool}
            objectives:
              robustness: minimise lender.badDebt.mean
            """);

        // The attacker pays fees and price impact on the collateral, so the lender's loss slightly exceeds the profit.
        var profit = mean("stale-price-borrow.profit");
        Assert.True(profit > 5e6, $"the attacker's profit is only {profit} USD");
        Assert.InRange(mean("lender.attackBadDebt") / profit, 1, 1.15);
    }
}
