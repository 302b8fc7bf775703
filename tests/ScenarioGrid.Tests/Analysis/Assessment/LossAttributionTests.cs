using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class LossAttributionTests
{
    [Fact]
    public void The_terms_of_a_sum_are_listed_largest_first()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(TestCampaigns.Parse("""
            version: 1
            campaign: causes
            paths: 32
            scenario:
              horizon: 1h
              tick: 10m
              instances:
                small: {kind: gbm-market, spot: 100 USD, volatility: 0.01 %/yr}
                large: {kind: gbm-market, spot: 3000 USD, volatility: 0.01 %/yr}
            measures: {both: small.price + large.price}
            objectives: {cost: minimise both.mean}
            """)));
        Assert.Matches("large.price .* \\$3000.* small.price .* \\$100", string.Join(' ', GetSentences(data)));
    }

    private static List<string> GetSentences(ReportData data) => data.GetSentences(FindingCode.LossContribution);
}
