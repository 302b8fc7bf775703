using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>Tests of the peaks that the findings give for named cases.</summary>
public class PeakOfACaseTests
{
    /// <summary>A loan of 7M USD has collateral of 5M USD in the dip. The price moves in no other case.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("{dip: [fall], calm: []}")]
    [InlineData("{calm: [], dip: [fall]}")]
    public async Task Only_the_case_with_a_dip_has_a_peak(string cases)
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "open-loan", "pair.yaml");
        string[] settings = ["fall.recovery=5m", $"scenario.cases={cases}", "limits=[lender.badDebt.mean < 5M USD]"];
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, settings);

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        var peak = Assert.Single(result.Assessment.Findings, finding => finding.Code == FindingCode.PeakLoss);
        var measure = campaign.Measures[campaign.IndexOfMeasure(peak.Subject!)];
        Assert.Equal("dip", campaign.NamedCases[measure.Case].Name);
    }
}
