using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>Tests that the findings on what is assumed and not tested describe the system that ran.</summary>
public sealed class ScopeFindingsTests
{
    private const string Depeg = "{at: 1h, shock: price-jump, market: steth, size: -10 %, fall: 20m}";
    private const string Limit = "limits: [lender.badDebt.p95 < 2M USD]";

    [Theory]
    [InlineData("market-price", null)]
    [InlineData("rate", "rate")]
    [InlineData("both", "rate, second")]
    public async Task The_size_of_a_depeg_is_assumed_if_the_price_comes_from_an_oracle_that_ignores_it(
        string oracle, string? expected)
    {
        var assessment = await AssessAsync(oracle, Depeg, Limit);

        Assert.Equal(RunStatus.Pass, assessment.Status);
        Assert.Equal(expected, Find(assessment, FindingCode.OracleIgnoresMarket)?.Subject);
    }

    [Theory]
    [InlineData("market-price", "minimise", "rate")]
    [InlineData("rate", "maximise", null)]
    public async Task The_oracle_that_a_sweep_selects_counts_and_the_one_in_the_file_does_not(
        string stated, string goal, string? expected)
    {
        // The exchange rate liquidates nobody in the depeg.
        var question = "sweep: {lender.oracle: [market-price, rate]}\n"
            + $"objectives: {{disruption: {goal} lender.liquidated.mean}}";

        var assessment = await AssessAsync(stated, Depeg, $"{question}\n{Limit}");

        Assert.Equal(expected, Find(assessment, FindingCode.OracleIgnoresMarket)?.Subject);
    }

    [Theory]
    [InlineData("shock: chain-halt, chain: home", "", false, null)]
    [InlineData("shock: pause, target: home", "", false, null)]
    [InlineData("shock: chain-halt, chain: other", "", true, "home")]
    [InlineData("shock: pause, target: pool", "", true, null)]
    [InlineData("shock: chain-halt, chain: home, severity: 0", "", true, null)]
    [InlineData("shock: chain-halt, chain: home, severity: 0", "uncertainties: {down.severity: [0, 1]}", false, null)]
    public async Task A_halt_is_tested_only_if_some_case_stops_the_chain_of_the_limited_lender(
        string shock, string uncertainties, bool isUntested, string? named)
    {
        var stress = $"{Depeg}, {{name: down, at: 1h, for: 1h, {shock}}}";

        var assessment = await AssessAsync("market-price", stress, $"{uncertainties}\n{Limit}");

        var finding = Find(assessment, FindingCode.HaltNotTested);
        Assert.Equal((isUntested, named), (finding is not null, finding?.Subject));
    }

    [Fact]
    public async Task A_rule_can_halt_a_chain_and_without_limits_every_chain_counts()
    {
        const string Rule = "outage: {kind: rule, every: 10m, drives: {home.halted: 100 %}}";

        var assessment = await AssessAsync("market-price", Depeg, "", Rule);

        Assert.Equal("other", Find(assessment, FindingCode.HaltNotTested)?.Subject);
    }

    [Fact]
    public async Task The_assumed_depth_is_that_of_the_venues_behind_the_router_that_a_sweep_selects()
    {
        var folder = Path.Combine(Corpus.Root, "tests", "cases", "two-lenders");
        string[] changes =
        [
            "paths=8", "limits=[]", "scenario.tick=10m",
            "scenario.instances.deep={kind: aggregator-venue, market: eth, depthAt2Percent: 50M USD}",
            "scenario.instances.split={kind: optimal-router, venues: [deep]}", "sweep={lending.router: [split]}",
        ];
        var campaign = CampaignLoader.Load(Path.Combine(folder, "pair.yaml"), BuiltInComponents.Catalog, changes);

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        Assert.Equal("deep", Find(result.Assessment, FindingCode.DepthAssumed)?.Subject);
    }

    private static Finding? Find(RunAssessment assessment, FindingCode code) =>
        assessment.Findings.SingleOrDefault(finding => finding.Code == code);

    private static async Task<RunAssessment> AssessAsync(
        string oracle, string stress, string question, string further = "")
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: scope
            paths: 72
            scenario:
              horizon: 3h
              tick: 10m
              stressTick: 10m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 40 %/yr}
                home: {kind: proof-of-stake-chain, market: eth}
                other: {kind: proof-of-stake-chain, market: eth}
                steth: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}
                feed: {kind: push-feed, chain: home, market: eth}
                market-price: {kind: push-feed, chain: home, market: steth}
                rate: {kind: exchange-rate-oracle, market: steth, underlying: feed}
                second: {kind: exchange-rate-oracle, market: steth, underlying: feed}
                both: {kind: composite-oracle, sources: [rate, second], market: steth, rule: median}
                pool: {kind: constant-product-venue, chain: home, market: steth, liquidity: 500M USD}
                lender: {kind: cdp-lending, chain: home, oracle: {{oracle}}, router: pool, debt: 5M USD, cohorts: 4}
                {{further}}
              stress: [{{stress}}]
            {{question}}
            """);
        return (await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 })).Assessment;
    }
}
