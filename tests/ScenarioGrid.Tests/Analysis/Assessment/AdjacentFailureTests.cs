using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class AdjacentFailureTests
{
    [Fact]
    public void A_neighbour_that_violates_a_limit_is_reported()
    {
        var sentence = Assert.Single(GetSentences(CreateReport(choicePasses: true, neighbourVerdict: Verdict.Fail)));
        Assert.EndsWith("3.75M USD (limit < 2.5M USD).", sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_passing_neighbour_is_not_reported() =>
        Assert.Empty(GetSentences(CreateReport(choicePasses: true, neighbourVerdict: Verdict.Pass)));

    [Fact]
    public void Neighbours_are_not_reported_if_no_cell_passes() =>
        Assert.Empty(GetSentences(CreateReport(choicePasses: false, neighbourVerdict: Verdict.Fail)));

    /// <summary>
    /// Creates a report that recommends cell 0, whose neighbour has a given verdict on the first limit.
    /// </summary>
    private static ReportData CreateReport(bool choicePasses, Verdict neighbourVerdict)
    {
        var outcome = SampleOutcome.TwoAxes();
        EvaluatedCell WithVerdict(int index, Verdict firstVerdict)
        {
            var cell = outcome.Frontier.Cells[index];
            return cell with
            {
                Limits = [.. cell.Limits.Select((limit, i) => limit with
                {
                    Verdict = i == 0 ? firstVerdict : Verdict.Pass,
                    Margin = i == 0 && firstVerdict == Verdict.Fail ? -0.5 : 0.5,
                })],
            };
        }

        var choice = WithVerdict(0, choicePasses ? Verdict.Pass : Verdict.Fail);
        var neighbour = WithVerdict(1, neighbourVerdict);
        outcome = outcome with
        {
            Frontier = outcome.Frontier with
            {
                Cells = [choice, neighbour, .. outcome.Frontier.Cells.Skip(2)],
                Recommendation = outcome.Frontier.Recommendation! with
                {
                    Reason = choicePasses ? DecisionReason.NoCurrent : DecisionReason.NonePasses, Cell = choice,
                    Steps = [new ParameterStep(outcome.Grid.Axes[1].Name, neighbour, [])],
                },
            },
        };
        return new ReportData(outcome.Reassess());
    }

    private static List<string> GetSentences(ReportData data) =>
        [.. DecisionMemo.Create(data).Failures.Notes.Where(n => n.Label == "Nearest failure").Select(n => n.Text)];
}
