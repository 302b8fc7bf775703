using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>
/// Tests the finding about a recommendation at the end of a swept range. In the sample grid, cell 0 has the lowest
/// value of both parameters, and cell 53 the highest.
/// </summary>
public class BoundaryOptimumTests
{
    [Theory]
    [InlineData(0, FindingCode.OptimumAtLowestValue)]
    [InlineData(53, FindingCode.OptimumAtHighestValue)]
    public void A_provisional_value_is_reported_with_its_end_of_the_range(int cell, FindingCode expected)
    {
        var outcome = SampleOutcome.TwoAxes();
        var frontier = outcome.Frontier;
        var recommendation = frontier.Recommendation! with { Cell = frontier.Cells[cell], ProvisionalAxes = [1] };
        outcome = outcome with { Frontier = frontier with { Recommendation = recommendation } };
        outcome = outcome.Reassess();

        var finding = Assert.Single(outcome.Assessment.Findings, f => f.Code == expected);

        Assert.Equal((expected, "vaults.liquidationThreshold"), (finding.Code, finding.Subject));
        Assert.Single(new ReportData(outcome).GetSentences(expected));
    }
}
