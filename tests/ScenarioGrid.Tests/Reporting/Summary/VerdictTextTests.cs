using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting.Summary;

public class VerdictTextTests
{
    [Theory]
    [InlineData("5 %", RunStatus.Fail, "\u2717 Fail: today's settings fail; 2 of 3 cells keep the threshold.")]
    [InlineData("1 bps", RunStatus.Pass, "\u2713 Pass: today's settings pass; 2 of 3 cells keep the threshold.")]
    [InlineData("2 bps", RunStatus.Pass, "\u2713 Pass: today's settings pass; 2 of 3 cells keep the threshold.")]
    public void The_headline_is_about_the_current_configuration(string today, RunStatus status, string line)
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
            current: {pool.fee: {{today}}}
            objectives: {near: minimise pool.mispricing.mean}
            limits: [pool.mispricing.mean < 0.005]
            """)));
        Assert.Equal((status, line), (data.Assessment.Status, VerdictText.Line(data)));
    }

    [Fact]
    public void An_attack_that_cannot_work_earns_no_pass()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("disarmed-venue")));
        Assert.Equal(RunStatus.NotTested, data.Assessment.Status);
        Assert.Matches(@"^\? Not tested: .*, but pump cannot work in this scenario\.$", VerdictText.Line(data));
    }
}
