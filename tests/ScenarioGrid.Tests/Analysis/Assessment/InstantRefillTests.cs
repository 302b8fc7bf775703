using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class InstantRefillTests
{
    private const string OtherUncertainty = "uncertainties: {eth.volatility: [20 %/yr]}";
    private const string EasyLimit = "lending.capitalEfficiency.mean > 1 %";

    [Theory]
    [InlineData("", OtherUncertainty, EasyLimit, 1)]
    [InlineData(", refillTime: 0s", OtherUncertainty, EasyLimit, 0)]
    [InlineData(", arbitrage: false", OtherUncertainty, EasyLimit, 0)]
    [InlineData("", "uncertainties: {pool.refillTime: [5m]}", EasyLimit, 0)]
    [InlineData("", OtherUncertainty + "\nassumptions: {pool.refillTime: [5m]}", EasyLimit, 0)]
    [InlineData("", OtherUncertainty, "lending.capitalEfficiency.mean < 1 %", 0)]
    [InlineData("", "", EasyLimit, 0)]
    [InlineData("", "", "pool.depth.mean > 220k USD", 1)]
    public void A_pass_that_may_rest_on_the_default_refill_time_gets_a_warning(
        string setting, string uncertainties, string limit, int sentences)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: refill
            paths: 32
            scenario:
              horizon: 10m
              tick: 1m
              instances:
                eth: {kind: gbm-market, volatility: 10 %/yr}
                pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD{{setting}} }
                feed: {kind: push-feed, market: eth}
                lending: {kind: cdp-lending, oracle: feed, router: pool, policy: passive, cohorts: 4}
            objectives: {loss: minimise lending.badDebt.mean}
            limits: [{{limit}}]
            {{uncertainties}}
            """);
        var data = new ReportData(CampaignRuns.RunAllCells(campaign));
        Assert.Equal(sentences, data.GetSentences(FindingCode.InstantRefill).Count);
    }
}
