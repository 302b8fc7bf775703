using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Analysis.Refinement;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class PeakBadDebtTests
{
    [Fact]
    [Trait("Length", "Long")]
    public void An_insolvency_that_a_recovery_erases_is_reported_with_both_figures()
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "short-squeeze", "campaign.yaml");
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog) with { StressCases = StressCaseSet.None };

        var state = new StepRig(campaign).Apply(PassCheckStep.HiddenLosses);
        var data = new ReportData(SampleAssessment.CreateOutcome(campaign, state.Results, state.Evidence));

        var finding = Assert.Single(data.Assessment.Findings, f => f.Code == FindingCode.PeakExceedsLimit);
        Assert.Equal(0, finding.Figures["value"]);
        Assert.InRange(finding.Figures["peak"], 3.5e6, 5e6);
        Assert.Single(data.GetSentences(FindingCode.PeakExceedsLimit));
    }

    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    [InlineData("maker-lending")]
    [InlineData("liquity-lending")]
    public void The_peak_of_a_passing_dip_equals_the_final_loss_of_a_lasting_fall(string kind)
    {
        var dip = CampaignRuns.RunMeans(CreateFall(kind, recovery: "5m"));
        var fall = CampaignRuns.RunMeans(CreateFall(kind, recovery: "0s"));

        Assert.Equal(0, dip("lending.badDebt"));
        Assert.InRange(dip("lending.peakBadDebt") / fall("lending.badDebt"), 0.95, 1.05);
        Assert.InRange(fall("lending.peakBadDebt") / fall("lending.badDebt"), 1, 1.05);
    }

    /// <summary>Creates a fall that the oracle ignores, so that no account is liquidated.</summary>
    private static Campaign CreateFall(string kind, string recovery) => TestCampaigns.Parse($$"""
        version: 1
        campaign: fall
        paths: 8
        scenario:
          horizon: 2h
          tick: 1m
          instances:
            eth: {kind: gbm-market, volatility: 1 %/yr}
            pool: {kind: constant-product-venue, market: eth, turnover: 0 /yr}
            feed: {kind: fixed-price-oracle, market: eth}
            lending: {kind: {{kind}}, oracle: feed, router: pool, policy: passive}
          stress: [{at: 10m, shock: price-jump, market: eth, size: -70 %, fall: 10m, recovery: {{recovery}} }]
        uncertainties: {}
        """);
}
