using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting.Summary;

public class VerdictTextTests
{
    [Theory]
    [InlineData("5 %", RunStatus.Fail, "\u2717 Fail: the current configuration fails")]
    [InlineData("1 bps", RunStatus.Pass, "\u2713 Pass: the current configuration passes")]
    [InlineData("2 bps", RunStatus.Pass, "\u2713 Pass: the current configuration passes")]
    public void The_headline_is_about_the_current_configuration(string fee, RunStatus status, string line)
    {
        var data = new ReportData(CampaignRuns.RunAllCells(TestCampaigns.Parse($$"""
            version: 1
            campaign: today
            paths: 64
            scenario:
              horizon: 1d
              tick: 1h
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth}
            sweep: {pool.fee: [1 bps, 2 bps, 5 %]}
            current: {pool.fee: {{fee}}}
            objectives: {near: minimise pool.mispricing.mean}
            limits: [pool.mispricing.mean < 0.005]
            """)));
        Assert.Equal(
            (status, $"{line}; 1 of 3 cells passes; 1 holds so far."), (data.Assessment.Status, GetHeadline(data)));
    }

    [Fact]
    public void A_run_with_an_infeasible_attack_is_reported_as_not_tested()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("infeasible-attack-venue")));
        Assert.Equal(RunStatus.NotTested, data.Assessment.Status);
        Assert.Matches(@"^\? Not tested: .*, but pump cannot work in this scenario;", GetHeadline(data));
    }

    private static string GetHeadline(ReportData data) =>
        VerdictText.GetHeadline(data.Assessment, data.Campaign.Limits.Count);
}
