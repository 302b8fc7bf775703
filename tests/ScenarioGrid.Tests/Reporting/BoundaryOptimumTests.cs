using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>
/// Tests the warning about a recommendation at the end of a swept range. In the sample grid, cell 0 has the lowest
/// value of both parameters, cell 53 the highest, and cell 9 is in the interior.
/// </summary>
public class BoundaryOptimumTests
{
    [Theory]
    [InlineData(0, Change.Worse, "below 1 minute. Try the liquidation threshold of vaults below 70 %.")]
    [InlineData(53, Change.Worse, "above 12 hours. Try the liquidation threshold of vaults above 90 %.")]
    [InlineData(0, Change.NotSignificant, null)]
    [InlineData(0, Change.Better, null)]
    [InlineData(9, Change.Worse, null)]
    public void A_boundary_is_reported_only_if_the_last_step_was_an_improvement(
        int cell, Change stepBack, string? ending)
    {
        var sentences = GetSentences(CreateReport(cell, stepBack));
        Assert.Equal(ending is null ? 0 : 1, sentences.Count);
        Assert.All(sentences, sentence => Assert.EndsWith(ending, sentence, StringComparison.Ordinal));
    }

    [Fact]
    public void A_boundary_is_not_reported_if_the_objective_cannot_improve() =>
        Assert.Empty(GetSentences(CreateReport(0, Change.Worse, badDebt: 0)));

    [Fact]
    public void A_boundary_at_the_bound_of_a_parameter_is_not_reported() => Assert.Matches(
        "range. Try the liquidation threshold of vaults below 70 %.$",
        Assert.Single(GetSentences(CreateReport(0, Change.Worse, lowestWindow: 1))));

    /// <summary>
    /// Creates a report that recommends a cell. A step back from that cell along either axis causes the given change in
    /// bad debt.
    /// </summary>
    private static ReportData CreateReport(
        int index, Change stepBack, double? lowestWindow = null, double badDebt = 1)
    {
        var outcome = SampleOutcome.TwoAxes();
        if (lowestWindow is { } lowest)
        {
            var axes = outcome.Campaign.Sweep.Axes;
            var sweep = outcome.Campaign.Sweep with
            {
                Axes = [axes[0] with { ListedLevels = [lowest, .. axes[0].ListedLevels![1..]] }, axes[1]],
            };
            outcome = outcome with
            {
                Campaign = outcome.Campaign with { Sweep = sweep },
                Grid = new CellGrid(sweep, outcome.Campaign.Seed),
            };
        }

        var cell = outcome.Frontier.Cells[index] with { Settings = outcome.Grid.Settings(index) };
        return new ReportData(outcome with
        {
            Frontier = outcome.Frontier with
            {
                Recommendation = outcome.Frontier.Recommendation! with
                {
                    Cell = cell,
                    Steps = [.. outcome.Grid.Axes.Select(a => new ParameterStep(a.Name, cell,
                        [new ObjectiveChange("bad debt", badDebt, 2, Estimate.Exact(1, 8), stepBack)]))],
                },
            },
        });
    }

    private static List<string> GetSentences(ReportData data) => data.GetSentences(
        FindingCode.OptimumAtLowestValue, FindingCode.OptimumAtHighestValue);
}
