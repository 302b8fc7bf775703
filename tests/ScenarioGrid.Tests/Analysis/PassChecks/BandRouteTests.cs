using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Analysis.Refinement;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>
/// A lender has 10M USD of cash. At 5 % below the feed, a dollar of loans at an LTV of 96.5 % costs 0.95 / 0.965, so
/// anyone can take 155k USD.
/// </summary>
public sealed class BandRouteTests
{
    [Theory]
    [InlineData("deviation: 5 %", "", 155e3)]
    [InlineData("deviation: 3 %", "", 0)]
    [InlineData("deviation: 0.5 %", "", 0)]
    [InlineData("deviation: 5 %, heartbeat: 1m", "", 0)]
    [InlineData("deviation: 5 %", ", borrowCap: 15M USD, fillBorrowCap: false", 78e3)]
    public void A_band_beyond_the_margin_is_a_route(string feed, string cap, double takes)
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
            limits: [lender.badDebt.p95 < 1M USD]
            """);

        var assessment = AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses));

        var route = assessment.Findings.SingleOrDefault(finding => finding.Code == FindingCode.RouteProfitable);
        Assert.Equal(takes, route?.GetFigure("takes") ?? 0, tolerance: 1e3);
    }

    /// <remarks>
    /// 100M USD of BBB can be borrowed at an LTV of 95 %. With both markets 4 % off, the loan is worth 104M, and its
    /// collateral costs 100M * 0.96 / 0.95, or 101.05M.
    /// </remarks>
    [Theory]
    [InlineData("4 %", "4 %", 2.947e6)]
    [InlineData("8 %", "0.01 %", 3.168e6)]
    [InlineData("4 %", "0.5 %", null)]
    public void The_bands_of_the_collateral_and_of_the_loan_add_up(string collateral, string loan, double? takes)
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "two-bands", "campaign.yaml");
        string[] overrides = [$"fa.deviation={collateral}", $"fb.deviation={loan}"];
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, overrides);

        var assessment = AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses));

        var route = assessment.Findings.SingleOrDefault(finding => finding.Code == FindingCode.RouteProfitable);
        Assert.Equal(takes ?? 0, route?.GetFigure("takes") ?? 0, tolerance: 1e3);
    }
}
