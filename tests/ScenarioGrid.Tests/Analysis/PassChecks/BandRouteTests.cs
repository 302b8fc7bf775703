using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Tests.Analysis.Refinement;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>
/// A lender has 10M USD of cash. At 5 % below the feed, a dollar of loans at an LTV of 96.5 % costs 0.95 / 0.965, so
/// anyone can take 155k USD.
/// </summary>
public sealed class BandRouteTests
{
    [Theory]
    [InlineData("deviation: 5 %", "", "150k", true)]
    [InlineData("deviation: 5 %", "", "160k", false)]
    [InlineData("deviation: 3 %", "", "1k", false)]
    [InlineData("deviation: 0.5 %", "", "1k", false)]
    [InlineData("deviation: 5 %, heartbeat: 1m", "", "1k", false)]
    [InlineData("deviation: 5 %", ", borrowCap: 15M USD, fillBorrowCap: false", "80k", false)]
    public void A_band_beyond_the_margin_is_a_route(string feed, string cap, string limit, bool isOpen)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: band
            paths: 80
            scenario:
              horizon: 1h
              tick: 5m
              instances:
                token: {kind: gbm-market, volatility: 1 %/yr}
                pool: {kind: constant-product-venue, market: token, liquidity: 10B USD}
                feed: {kind: push-feed, market: token, {{feed}}}
                lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 10M USD, initialUtilisation: 50 %,
                  liquidationThreshold: 97 %, borrowGap: 0.5 %, liquidationBonus: 1 %{{cap}}}
            limits: [lender.badDebt.p95 < {{limit}} USD]
            """);

        var assessment = AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses));

        var route = assessment.Findings.SingleOrDefault(finding => finding.Code == FindingCode.RouteProfitable);
        Assert.Equal(isOpen ? "feed.stale price at lender" : null, route?.Subject);
    }
}
