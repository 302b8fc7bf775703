using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;

namespace ScenarioGrid.Tests.Reporting.Formats;

public class MarkdownReportTests
{
    [Fact]
    public void The_summary_contains_the_verdict_limits_and_hashes()
    {
        var outcome = SampleOutcome.TwoAxes();
        var text = Text(outcome);
        Assert.StartsWith("## ✓ Passes", text, StringComparison.Ordinal);
        Assert.Contains("| \\$2.5M |", text, StringComparison.Ordinal);
        Assert.Contains(outcome.Provenance.ResultHash[..12], text, StringComparison.Ordinal);
        Assert.DoesNotContain("![", text, StringComparison.Ordinal);
        Assert.EndsWith("\n\n</details>\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Markup_in_names_is_escaped()
    {
        var text = Text(SampleOutcome.Hostile("<b>[x](y)|`"));
        Assert.Contains("&lt;b&gt;\\[x\\](y)\\|\\`", text, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_headline_distinguishes_a_failed_run_from_an_incomplete_one()
    {
        Assert.Contains("## ✗ Nothing passes",
            Text(SampleOutcome.FailingWithoutErrors()), StringComparison.Ordinal);
        Assert.Contains("## ? Incomplete", Text(SampleOutcome.Failing()), StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_with_too_few_paths_is_undecided_rather_than_failed()
    {
        var outcome = SampleOutcome.TwoAxes();
        var estimate = new Estimate(Value: 2, Low: 1, High: 3, StandardError: 0.5, Paths: 16);
        var undecided = LimitVerdict.Evaluate("x < 2", estimate, Comparison.Less, 2);
        EvaluatedCell[] cells = [.. outcome.Frontier.Cells.Select(c => c with { Limits = [undecided, undecided] })];
        var choice = outcome.Frontier.Recommendation! with { Cell = cells[0], Reason = DecisionReason.NonePasses };
        outcome = outcome with { Frontier = outcome.Frontier with { Cells = cells, Recommendation = choice } };
        var text = Text(outcome.Reassess());
        Assert.Contains("## ? Open (too close to call)", text, StringComparison.Ordinal);
    }

    private static string Text(RunOutcome outcome) =>
        Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find("md"), outcome));
}
