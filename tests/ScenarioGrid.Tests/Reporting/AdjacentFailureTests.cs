using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

public class AdjacentFailureTests
{
    [Fact]
    public void A_step_that_breaks_a_limit_is_told()
    {
        var sentence = Assert.Single(GetSentences(Chosen(true, Verdict.Fail)));
        Assert.StartsWith("Go no further: with ", sentence, StringComparison.Ordinal);
        Assert.EndsWith("and the limit is 2.5M USD.", sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void Steps_that_keep_the_limits_are_not() => Assert.Empty(GetSentences(Chosen(true, Verdict.Pass)));

    [Fact]
    public void Where_nothing_passes_there_is_no_edge() =>
        Assert.Empty(GetSentences(Chosen(false, Verdict.Fail)));

    /// <summary>The sample with its first cell chosen, and one step away a cell of which the first limit is judged
    /// so.</summary>
    private static ReportData Chosen(bool passes, Verdict verdict)
    {
        var outcome = SampleOutcome.TwoAxes();
        EvaluatedCell Judged(int index, Verdict judged)
        {
            var cell = outcome.Frontier.Cells[index];
            return cell with
            {
                Limits = [.. cell.Limits.Select((t, i) => t with
                {
                    Verdict = i == 0 ? judged : Verdict.Pass, Margin = i == 0 && judged == Verdict.Fail ? -0.5 : 0.5,
                })],
            };
        }

        var choice = Judged(0, passes ? Verdict.Pass : Verdict.Fail);
        var near = Judged(1, verdict);
        return new ReportData(outcome with
        {
            Frontier = outcome.Frontier with
            {
                Recommendation = outcome.Frontier.Recommendation! with
                {
                    Rule = passes ? ChoiceRule.Knee : ChoiceRule.LeastViolation, Cell = choice,
                    Steps = [new ParameterStep(outcome.Grid.Axes[1].Name, near, [])],
                },
            },
        });
    }

    private static List<string> GetSentences(ReportData data) => data.GetSentences(
        FindingCode.AdjacentFailure);
}
