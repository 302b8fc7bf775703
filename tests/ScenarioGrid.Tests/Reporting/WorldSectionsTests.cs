using System.Xml.Linq;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Reporting.Html;

namespace ScenarioGrid.Tests.Reporting;

public class WorldSectionsTests
{
    [Fact]
    public void Each_design_has_a_sign_for_each_world_and_the_one_that_breaks_it_first()
    {
        var outcome = SampleOutcome.In(SampleOutcome.TwoAxes(), ("thinner pools", 0.2), ("richer attackers", -0.4));
        var table = Table(outcome)!;
        Assert.Equal(["window, liquidation threshold", "thinner pools", "richer attackers"],
            table.Descendants("th").Select(h => h.Value));
        var row = Assert.Single(table.Element("tbody")!.Elements());
        Assert.Equal(["\u2713", "\u2717"], row.Elements().Skip(1).Select(c => c.Value));
        Assert.StartsWith("\u25c6 ", row.Value, StringComparison.Ordinal);
        Assert.Equal("breaks first with richer attackers", row.Descendants("small").Single().Value);
    }

    [Fact]
    public void The_settings_of_today_are_marked_once()
    {
        var outcome = SampleOutcome.In(SampleOutcome.TwoAxes(), ("thinner pools", 0.2));
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        var today = outcome with { Campaign = outcome.Campaign with { Current = choice } };
        Assert.StartsWith("\u25c6 current: ", Table(today)!.Element("tbody")!.Value, StringComparison.Ordinal);
        Assert.Equal("recommended, current", new ReportData(today).StandingOf(choice));
        var other = new ReportData(outcome with { Campaign = outcome.Campaign with { Current = 0 } });
        Assert.Matches("^(frontier|dominated), current$", other.StandingOf(0));
    }

    [Fact]
    public void There_is_none_where_no_design_met_another_world() => Assert.Null(Table(SampleOutcome.TwoAxes()));

    private static XElement? Table(RunOutcome outcome) => HtmlReportTests.Parsed(HtmlReportTests.Page(outcome))
        .Descendants("table").SingleOrDefault(t => (string?)t.Attribute("class") == "worlds");
}
