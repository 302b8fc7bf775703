using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting.Tables;

public class TimeStepTextTests
{
    private static readonly Lazy<RunOutcome> CoarseRun = new(() =>
    {
        var outcome = CampaignRuns.RunAllCells(Read("10m"));
        var mean = new MeanComparison("perps.badDebt", 3e6, 1e6, 1e4, 2e8);
        var check = new TimeStepCheck(60, 60, 8, [new CheckedCase(0, null, [mean], [], null)]);
        return (outcome with { Evidence = outcome.Evidence with { TimeStep = check } }).Reassess();
    });

    [Fact]
    public void The_advice_shortens_a_stress_tick_that_equals_the_tick()
    {
        var data = new ReportData(CoarseRun.Value);

        var warning = Assert.Single(TimeStepText.GetWarnings(data.Campaign, data.Assessment)).ToString();

        Assert.EndsWith("with scenario.tick: 1m and scenario.stressTick: 1m.", warning, StringComparison.Ordinal);
        Assert.Equal(60, Read("1m").Grid.LongestTick);
    }

    [Theory]
    [InlineData("md", "Each path has 6 ticks of 10 min.")]
    [InlineData("md", "perps needs ticks of at most 12 s under stress")]
    [InlineData("html", "perps needs ticks of at most 12 s under stress")]
    [InlineData("html", "DIFFERS")]
    public void Reports_state_the_grid_its_warnings_and_the_comparison(string format, string expected)
    {
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find(format), CoarseRun.Value));

        Assert.Contains(expected, text, StringComparison.Ordinal);
    }

    private static Campaign Read(string tick) => TestCampaigns.Parse($$"""
        version: 1
        campaign: coarse
        paths: 8
        scenario:
          horizon: 1h
          tick: {{tick}}
          stressTick: {{tick}}
          instances:
            eth: {kind: gbm-market}
            pool: {kind: constant-product-venue, market: eth}
            feed: {kind: push-feed, market: eth}
            perps: {kind: perpetual-margin, oracle: feed, router: pool, initialInsuranceFund: 5M USD}
          stress: [{at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}]
        objectives: {loss: minimise perps.badDebt.mean}
        """);
}
