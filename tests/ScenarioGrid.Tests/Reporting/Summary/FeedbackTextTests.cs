using System.Text;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Reporting.Html;

namespace ScenarioGrid.Tests.Reporting.Summary;

public class FeedbackTextTests
{
    [Fact]
    public void A_material_loop_gets_one_sentence_and_a_table()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        outcome = outcome with { Feedback = [Loop(choice, 29e6, 5.9e6, 5.4e6), Loop(0, 6e6, 5.9e6, 0)] };
        var sentence = Assert.Single(FeedbackText.GetSentences(new ReportData(outcome)));
        Assert.Matches("vaults .* 3.9 .* 5.4M USD .* 0 USD", sentence);
        Assert.Equal(2, FeedbackText.GetRows(new ReportData(outcome)).Count());
        Assert.Contains(sentence, HtmlReportTests.Page(outcome), StringComparison.Ordinal);
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find("md"), outcome));
        Assert.Contains(" | vaults | 3.9 | 29M USD | 5.9M USD | 5.4M USD | 0 USD |\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_configuration_is_named_if_it_is_not_the_recommended_one()
    {
        var outcome = SampleOutcome.TwoAxes();
        outcome = outcome with { Feedback = [Loop(0, 29e6, 0, 5.4e6)] };
        Assert.Matches("^With the window at 1 minute", Assert.Single(FeedbackText.GetSentences(new ReportData(outcome))));
        var current = outcome with { Campaign = outcome.Campaign with { Current = 0 } };
        Assert.Matches("^In the current", Assert.Single(FeedbackText.GetSentences(new ReportData(current))));
    }

    [Fact]
    public void Price_impact_that_adds_only_bad_debt_is_reported_without_further_liquidations()
    {
        var outcome = SampleOutcome.TwoAxes();
        outcome = outcome with { Feedback = [Loop(outcome.Frontier.Recommendation!.Cell.Index, 6e6, 6e6, 2e6)] };
        var sentence = Assert.Single(FeedbackText.GetSentences(new ReportData(outcome)));
        Assert.Matches("2M USD .* 0 USD", sentence);
        Assert.DoesNotContain("liquidations", sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void An_immaterial_loop_is_omitted()
    {
        var outcome = SampleOutcome.TwoAxes() with { Feedback = [Loop(0, 6e6, 5.9e6, 0)] };
        Assert.Empty(FeedbackText.GetSentences(new ReportData(outcome)));
        Assert.Empty(FeedbackText.GetRows(new ReportData(outcome)));
    }

    private static FeedbackAttribution Loop(long cell, double withImpact, double withoutImpact, double badDebt)
    {
        var liquidated = new LoopEffect(withImpact, withoutImpact, 0.9 * (withImpact - withoutImpact));
        return new FeedbackAttribution(cell, "vaults", liquidated, new LoopEffect(badDebt, 0, 0.9 * badDebt));
    }
}
