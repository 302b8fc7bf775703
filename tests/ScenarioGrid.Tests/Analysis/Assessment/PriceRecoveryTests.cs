using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class PriceRecoveryTests
{
    [Theory]
    [InlineData("", 1)]
    [InlineData(", recovery: 0s", 0)]
    public void A_lender_that_passes_while_prices_recover_gets_a_warning(string setting, int sentences)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: recovery
            paths: 32
            scenario:
              horizon: 3h
              tick: 5m
              instances:
                eth: {kind: gbm-market, volatility: 10 %/yr}
                pool: {kind: constant-product-venue, market: eth}
                feed: {kind: push-feed, market: eth}
                lending: {kind: cdp-lending, oracle: feed, router: pool, policy: passive}
              stress: [{at: 1h, name: crash, shock: price-jump, market: eth{{setting}} }]
            objectives: {loss: minimise lending.badDebt.mean}
            limits: [lending.capitalEfficiency.mean > 1 %]
            """);
        var data = new ReportData(CampaignRuns.RunAllCells(campaign));
        Assert.Equal(sentences, data.GetSentences(FindingCode.PriceRecovers).Count);
    }
}
