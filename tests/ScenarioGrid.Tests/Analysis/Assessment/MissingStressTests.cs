using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class MissingStressTests
{
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("[]", "A halt of \"l1\". A withdrawal of liquidity from \"pool\".")]
    [InlineData("[{at: 1h, shock: chain-halt, chain: l1, for: 1h}]",
        "A withdrawal of liquidity from \"pool\".")]
    [InlineData("[{at: 1h, crisis: black-thursday-2020, eth: eth, chain: l1, venues: pool}]",
        "A halt of \"l1\".")]
    public void Applicable_shocks_that_the_schedule_omits_are_listed(string stress, string expected)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: calm
            paths: 512
            scenario:
              horizon: 3h
              tick: 30m
              instances:
                eth: {kind: gbm-market, volatility: 10 %/yr}
                l1: {kind: proof-of-stake-chain, market: eth}
                pool: {kind: constant-product-venue, market: eth, chain: l1}
              stress: {{stress}}
            objectives: {cost: minimise pool.slippage.mean}
            limits: [eth.drawdown.p95 < 99 %]
            """);
        Assert.Equal([expected], GetSentences(new ReportData(CampaignRuns.RunAllCells(campaign))));
    }

    private static List<string> GetSentences(ReportData data) => data.GetSentences(
        FindingCode.NoChainHalt, FindingCode.NoLiquidityFlight);
}
