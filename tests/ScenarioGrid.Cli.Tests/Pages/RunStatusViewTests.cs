using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed class RunStatusViewTests
{
    private static readonly RunListItem Checking = new("run", "run", "running", Cells: 4, Done: 4, null, "", "");

    [Fact]
    public void A_page_names_the_later_checks_and_their_time()
    {
        var outlook = new Outlook(["tactics", "assumptions", "assumptions", "report"], SecondsLeft: 40);

        var view = new RunStatusView(Checking with { Outlook = outlook }, DateTime.UnixEpoch);

        Assert.Equal("2 x assumptions, report", view.LaterSteps);
        Assert.Equal("about 40 s of the checks", view.TimeRemaining.Replace('\u00a0', ' '));
    }

    [Fact]
    public void A_page_gives_no_time_without_an_outlook()
    {
        var view = new RunStatusView(Checking, DateTime.UnixEpoch);

        Assert.Equal("the checks", view.TimeRemaining);
        Assert.Null(view.CheckTime);
    }
}
