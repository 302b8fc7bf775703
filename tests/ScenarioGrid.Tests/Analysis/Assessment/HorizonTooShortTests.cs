using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class HorizonTooShortTests
{
    [Theory]
    [InlineData("hold: 1h", null)]
    [InlineData("hold: 22h", "The pause by guard outlasts the scenario on 100 % of the paths")]
    [InlineData("governance: dao", "A decision by dao takes ")]
    public void A_pause_or_decision_that_outlasts_the_horizon_is_reported(string guard, string? start)
    {
        var sentences = GetSentences(new ReportData(CampaignRuns.RunAllCells(TestCampaigns.Parse($$"""
            version: 1
            campaign: unfinished
            paths: 32
            scenario:
              horizon: 1d
              tick: 10m
              instances:
                eth: {kind: gbm-market, volatility: 10 %/yr}
                pool: {kind: constant-product-venue, market: eth}
                dao: {kind: token-governance}
                guard: {kind: pause-guard, market: eth, fall: 10 %, targets: pool, {{guard}}}
              stress:
                - {at: 4h, shock: price-jump, market: eth, size: -35 %}
            objectives: {cost: minimise pool.mispricing.mean}
            """)))).ToList();
        Assert.Equal(start is null ? 0 : 1, sentences.Count);
        Assert.All(sentences, s => Assert.StartsWith(start, s, StringComparison.Ordinal));
    }

    private static List<string> GetSentences(ReportData data) => data.GetSentences(
        FindingCode.PauseOutlastsHorizon, FindingCode.DecisionOutlastsHorizon);
}
