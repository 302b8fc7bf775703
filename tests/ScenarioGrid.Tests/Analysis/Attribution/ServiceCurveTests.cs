using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting.Html;

namespace ScenarioGrid.Tests.Analysis.Attribution;

public class ServiceCurveTests
{
    [Fact]
    public void Adding_the_monitor_changes_no_other_result()
    {
        var campaign = CampaignRuns.Read("coupled-crisis", "paths=8");
        var monitored = ServiceMonitor.AddTo(campaign);
        Assert.Equal(campaign.Instances.Count + 1, monitored.Instances.Count);
        var original = PathTrace.ComputeValues(new ScenarioPlan(campaign), 0);
        Assert.Equal(original, PathTrace.ComputeValues(new ScenarioPlan(monitored), 0).Take(original.Length));
    }

    [Fact]
    public void A_campaign_that_already_has_a_monitor_is_unchanged()
    {
        var campaign = CampaignRuns.Read("resilience");
        Assert.Same(campaign, ServiceMonitor.AddTo(campaign));
        Assert.Equal("market.level", campaign.Measures[ServiceCurve.IndexOfLevel(campaign)].Name);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_report_charts_the_service_level_of_the_whole_system()
    {
        var outcome = CampaignRuns.RunAllCells(TestCampaigns.Parse(TestCampaigns.ReadCase("loop-thin")));
        var runner = new LocalCaseRunner(outcome.Campaign, new ParallelOptions());
        var service = DiagnosticReruns.Run(outcome.Campaign, outcome.Frontier, runner).Service!;
        Assert.StartsWith("On the median path, service ", ServiceText.Describe(service), StringComparison.Ordinal);
        var page = HtmlReportTests.Page(outcome with { Service = service });
        string[] parts = ["data-chart=\"service\"", "Lowest service level", "Recovery time"];
        Assert.All(parts, part => Assert.Contains(part, page, StringComparison.Ordinal));
        Assert.All(service.Series.Quantiles.SelectMany(q => q), level => Assert.InRange(level, 0, 1));
    }
}
