using System.Text;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Reporting.Html;

namespace ScenarioGrid.Tests.Reporting.Tables;

public class FeedbackTextTests
{
    [Fact]
    public void A_material_loop_gets_a_table()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        var material = Loop(choice, withImpact: 29e6, withoutImpact: 5.9e6, badDebt: 5.4e6);
        var immaterial = Loop(cell: 0, withImpact: 6e6, withoutImpact: 5.9e6, badDebt: 0);
        outcome = outcome with { Feedback = [material, immaterial] };

        // The additional liquidations per dollar are (29 - 5.9) / 5.9 = 3.92.
        Assert.Equal(2, FeedbackText.GetRows(new ReportData(outcome)).Count());
        Assert.Contains("3.92", HtmlReportTests.Page(outcome), StringComparison.Ordinal);
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find("md"), outcome));
        Assert.Contains(@" | vaults | 3.92 | \$29M | \$5.9M | \$5.4M | \$0 |", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Price_impact_that_adds_only_bad_debt_is_reported_without_further_liquidations()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        outcome = outcome with { Feedback = [Loop(choice, withImpact: 6e6, withoutImpact: 6e6, badDebt: 2e6)] };
        var row = Assert.Single(FeedbackText.GetRows(new ReportData(outcome)));
        Assert.Equal(["0", "$6M", "$6M", "$2M", "$0"], row.Texts.Skip(2));
    }

    [Fact]
    public void An_immaterial_loop_is_omitted()
    {
        var loop = Loop(cell: 0, withImpact: 6e6, withoutImpact: 5.9e6, badDebt: 0);
        var outcome = SampleOutcome.TwoAxes() with { Feedback = [loop] };
        Assert.Empty(FeedbackText.GetRows(new ReportData(outcome)));
    }

    /// <summary>
    /// Creates a loop from the amounts liquidated with and without price impact, and the bad debt that price impact
    /// causes. The lower confidence bound of each increase is 90 % of the increase.
    /// </summary>
    private static FeedbackAttribution Loop(long cell, double withImpact, double withoutImpact, double badDebt)
    {
        var liquidated = new LoopEffect(withImpact, withoutImpact, 0.9 * (withImpact - withoutImpact));
        return new FeedbackAttribution(cell, "vaults", liquidated, new LoopEffect(badDebt, 0, 0.9 * badDebt));
    }
}
