using System.Text;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Reporting.Html;

namespace ScenarioGrid.Tests.Reporting.Summary;

public class FeedbackTextTests
{
    [Fact]
    public void A_loop_that_adds_something_has_one_sentence_and_a_table()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        outcome = outcome with { Loops = [Loop(choice, 29e6, 5.9e6, 5.4e6), Loop(0, 6e6, 5.9e6, 0)] };
        const string Sentence = "Forced sales of vaults feed on themselves: each dollar that had to be liquidated "
            + "anyway forces 3.9 more; average bad debt is 5.4M USD, without this spiral 0 USD.";
        Assert.Equal([Sentence], FeedbackText.Sentences(new ReportData(outcome)));
        var section = HtmlReportTests.Parsed(HtmlReportTests.Page(outcome)).Descendants("section")
            .Single(s => (string?)s.Attribute("id") == "spiral");
        Assert.Equal(Sentence, section.Element("p")!.Value);
        Assert.Equal(2, section.Descendants("tbody").Single().Elements().Count());
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find("md"), outcome));
        Assert.Contains($"{Sentence}\n\n| design |", text, StringComparison.Ordinal);
        Assert.Contains(" | vaults | 3.9 | 29M USD | 5.9M USD | 5.4M USD | 0 USD |\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_design_is_named_where_it_is_not_the_recommended_one()
    {
        var outcome = SampleOutcome.TwoAxes();
        outcome = outcome with { Loops = [Loop(0, 29e6, 0, 5.4e6)] };
        Assert.Matches("^With the window at 1 minute.*, forced sales of vaults feed on themselves: nothing had to be "
            + "liquidated anyway; ", Assert.Single(FeedbackText.Sentences(new ReportData(outcome))));
        var today = outcome with { Campaign = outcome.Campaign with { Current = 0 } };
        Assert.StartsWith("Today, forced sales", Assert.Single(FeedbackText.Sentences(new ReportData(today))),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Sales_that_force_no_others_and_still_lose_money_are_no_spiral()
    {
        var outcome = SampleOutcome.TwoAxes();
        outcome = outcome with { Loops = [Loop(outcome.Frontier.Recommendation!.Cell.Index, 6e6, 6e6, 2e6)] };
        Assert.Equal(["Forced sales of vaults spoil their own price: average bad debt is 2M USD, and 0 USD if they "
            + "moved none."], FeedbackText.Sentences(new ReportData(outcome)));
    }

    [Fact]
    public void A_loop_that_adds_nothing_is_not_named()
    {
        var outcome = SampleOutcome.TwoAxes() with { Loops = [Loop(0, 6e6, 5.9e6, 0)] };
        Assert.Empty(FeedbackText.Sentences(new ReportData(outcome)));
        Assert.DoesNotContain("id=\"spiral\"", HtmlReportTests.Page(outcome), StringComparison.Ordinal);
    }

    private static FeedbackAttribution Loop(long cell, double whole, double cut, double badDebt) => new(
        cell, "vaults", new LoopEffect(whole, cut, 0.9 * (whole - cut)), new LoopEffect(badDebt, 0, 0.9 * badDebt));
}
