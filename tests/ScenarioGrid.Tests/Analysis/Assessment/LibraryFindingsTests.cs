using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>A C# program gets the findings that the console shows.</summary>
public class LibraryFindingsTests
{
    /// <summary>The remarks on the report and on the choice, which say nothing new about the system.</summary>
    private static readonly FindingCode[] Remarks =
    [
        FindingCode.Shortlist, FindingCode.FiguresCutOff, FindingCode.Closest, FindingCode.PassedOver,
        FindingCode.MorePaths, FindingCode.LimitReached, FindingCode.LimitBlocks, FindingCode.Chosen,
        FindingCode.HoldsSoFar,
    ];

    [Fact]
    public async Task A_pass_says_what_a_thief_can_still_take()
    {
        var assessment = (await RunAsync("tests/cases/gate/controls/theft-and-busy-day.yaml")).Assessment;

        // A bucket of 12M USD refills at 24M USD a day, for 30 minutes of detection and 10 of response.
        var theft = Assert.Single(assessment.Findings, finding => finding.Code == FindingCode.LargestRoute);
        Assert.Equal(12e6 + 24e6 * 40 / 1440, theft.Figures["takes"], tolerance: 1);
        Assert.Superset(
            new HashSet<FindingCode> { FindingCode.StressNotTested, FindingCode.NotValidated },
            assessment.Findings.Select(finding => finding.Code).ToHashSet());
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("examples/templates/bridge.yaml")]
    [InlineData("examples/templates/aave-v3.yaml")]
    [InlineData("examples/templates/options.yaml")]
    public async Task The_library_and_the_report_have_the_same_findings(string file)
    {
        var result = await RunAsync(file);
        var outcome = new RunOutcome(
            result.Campaign, result.Grid, result.Results, result.Frontier, result.Assessment, new("", "", "", "", ""));

        var reported = (outcome with { Evidence = result.Evidence }).Summarise().Findings.Select(f => f.Code);

        Assert.Equal(
            reported.Where(code => !Remarks.Contains(code)).Order(),
            result.Assessment.Findings.Select(finding => finding.Code).Order());
    }

    private static Task<CampaignResult> RunAsync(string file) => CampaignRunner.RunAsync(
        CampaignLoader.Load(Path.Combine(Corpus.Root, file), BuiltInComponents.Catalog),
        new CampaignRunOptions { Workers = 1 });
}
