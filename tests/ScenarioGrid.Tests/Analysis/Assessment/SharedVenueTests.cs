using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>A venue is deep enough for the liquidations of one lender, but not for those of two.</summary>
[Trait("Length", "Long")]
public class SharedVenueTests
{
    private const string First = "lend-a: {router: pool-a, debt: 100M USD}";
    private const string Second = "lend-b: {router: pool-a, debt: 90M USD}";
    private const string SecondElsewhere = "lend-b: {router: pool-b, debt: 90M USD}";

    [Theory]
    [InlineData(First, "", "lend-a", RunStatus.Pass)]
    [InlineData("", Second, "lend-b", RunStatus.Pass)]
    [InlineData(First, SecondElsewhere, "lend-*", RunStatus.Pass)]
    [InlineData(First, Second, "lend-a", RunStatus.Fail)]
    [InlineData(First, Second, "lend-b", RunStatus.Fail)]
    public async Task Two_lenders_that_each_pass_alone_fail_when_they_share_a_venue(
        string first, string second, string limited, RunStatus expected)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: shared-venue
            seed: 1
            paths: 128
            scenario:
              horizon: 4h
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
                feed: {kind: push-feed, market: eth}
                pool-*: {kind: constant-product-venue, market: eth, liquidity: 240M USD, refillTime: 5m}
                pool-a: {}
                pool-b: {}
                lend-*: {kind: cdp-lending, oracle: feed, cohorts: 16, policy: passive, liquidationThreshold: 83 %,
                         liquidationBonus: 5 %, ratioDecay: 1, ratioHigh: 6}
                {{first}}
                {{second}}
              stress:
                - {at: 10m, shock: price-jump, market: eth, size: -40 %, fall: 3h, recovery: 0s}
            limits:
              - {{limited}}.badDebt.p95 < 2M USD
            """);

        Assert.Equal(expected, (await CampaignRunner.RunAsync(campaign)).Assessment.Status);
    }
}
