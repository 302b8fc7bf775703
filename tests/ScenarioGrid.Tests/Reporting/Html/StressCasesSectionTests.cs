using System.Xml.Linq;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Html;

public class StressCasesSectionTests
{
    [Fact]
    public void A_row_shows_the_verdict_of_each_stress_case_and_the_first_failure()
    {
        var outcome = SampleOutcome.AddStressCases(
            SampleOutcome.TwoAxes(), ("thinner pools", Margin: 0.2), ("richer attackers", Margin: -0.4));
        var table = Table(outcome)!;
        Assert.Equal(["window, liquidation threshold", "thinner pools", "richer attackers"],
            table.Descendants("th").Select(h => h.Value));
        var row = Assert.Single(table.Element("tbody")!.Elements());
        Assert.Equal(["\u2713", "\u2717"], row.Elements().Skip(1).Select(c => c.Value));
        Assert.StartsWith("\u25c6 ", row.Value, StringComparison.Ordinal);
        Assert.Equal("fails with richer attackers", row.Descendants("small").Single().Value);
    }

    [Fact]
    public void The_current_configuration_is_labelled_once()
    {
        var outcome = SampleOutcome.AddStressCases(SampleOutcome.TwoAxes(), ("thinner pools", Margin: 0.2));
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        var withCurrent = outcome with { Campaign = outcome.Campaign with { Current = choice } };
        Assert.StartsWith("\u25c6 current: ", Table(withCurrent)!.Element("tbody")!.Value, StringComparison.Ordinal);
        Assert.Equal("current, recommended", new ReportData(withCurrent).GetStanding(choice));
        var other = new ReportData(outcome with { Campaign = outcome.Campaign with { Current = 0 } });
        Assert.Equal("current", other.GetStanding(0));
    }

    [Fact]
    public void The_section_is_omitted_without_stress_cases() => Assert.Null(Table(SampleOutcome.TwoAxes()));

    private static XElement? Table(RunOutcome outcome) => HtmlReportTests.Parsed(HtmlReportTests.Page(outcome))
        .Descendants("table").SingleOrDefault(t => (string?)t.Attribute("class") == "stress-cases");
}
