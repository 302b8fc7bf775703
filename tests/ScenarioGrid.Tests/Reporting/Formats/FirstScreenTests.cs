using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Engine.Loading;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Reporting.Formats;

/// <summary>Tests the first screen of whole runs.</summary>
[Trait("Length", "Long")]
public class FirstScreenTests(ITestOutputHelper output)
{
    private const string Crash = """
        version: 1
        campaign: crash
        paths: 16
        scenario:
          horizon: 2h
          tick: 10m
          instances:
            eth: {kind: gbm-market, spot: 1000 USD, volatility: 0 %/yr, drift: 0 /yr}
          stress: [{name: crash, at: 1h, shock: price-jump, market: eth, size: -40 %, fall: 10h, recovery: 0s}]
        limits: [eth.price.p50 > 100 USD]
        """;

    private static readonly string Window = TestCampaigns.ReadCase("summary/window");

    [Fact]
    public async Task A_failing_bridge_shows_every_limit_and_the_change_that_meets_them()
    {
        var outcome = await RunAsync(Window);

        var summary = outcome.Summarise();
        Assert.Equal(RunStatus.Fail, summary.Status);
        Assert.Equal([30e6], summary.Reported!.Configuration.Settings);
        Assert.All(["30M", "13M", "12 h", "19 h"], figure => Assert.Contains(figure, outcome.Print()));
        Assert.DoesNotContain("holds so far", outcome.Print());
        Assert.Equal(23_818_766, summary.Today!.Configuration.Limits[0].Value, 23_818.0);
        Assert.Equal(RunStatus.Pass, Assert.Single(summary.Configurations, c => c.OnFrontier is true).Status);
        Assert.Equal([MeasureGoal.Security, MeasureGoal.Scalability], summary.Limits.Take(2).Select(l => l.Goal));

        var skipped = summary.Configurations[0].Limits;
        Assert.Equal((false, true), (skipped[0].IsPartial, skipped[1].IsPartial));
        Assert.NotNull(skipped[0].StressCase);
    }

    [Fact]
    public async Task Without_a_current_configuration_the_nearest_failures_flank_the_recommendation()
    {
        var summary = (await RunAsync(Window.Replace("current:", "# current:"))).Summarise();

        Assert.Equal(
            [(CellRole.TooTight, 5e6), (CellRole.Recommended, 30e6), (CellRole.TooLoose, 200e6)],
            summary.Columns.Select(column => (column.Role, column.Configuration.Settings[0])));
    }

    /// <remarks>The limit of 140M USD is the debt against 67,632.85 tokens at 2,300 USD and an LTV of 90 %.</remarks>
    [Fact]
    public void The_screen_of_the_lender_names_the_cap_at_which_its_tightest_limit_is_reached()
    {
        var outcome = SimulateBriefly("cap-increase");

        var summary = outcome.Summarise();
        Assert.Equal(67_632, summary.Limits[2].ReachedAt!.Value);
        Assert.Contains("67,632", outcome.Print());
        Assert.Equal(2, new SummaryScreen(summary).Rows.Count(row => row.Metric.ShortLabel == "bad debt"));
        Assert.Single(summary.Find("caps-filled"));
        Assert.DoesNotContain(summary.Checks, state => state.Check == PassCheck.Attacks);
    }

    [Fact]
    public void No_shock_of_a_crowded_scenario_is_hidden() =>
        Assert.Contains("is compromised", SimulateBriefly("shared-host").Print());

    [Theory]
    [InlineData("10h", ReadingSource.AfterHorizon)]
    [InlineData("10m", ReadingSource.Simulation)]
    public async Task A_pass_shows_the_figure_of_the_completed_crash(string fall, ReadingSource source)
    {
        var summary = (await RunAsync(Crash.Replace("10h", fall))).Summarise();

        var reading = summary.Reported!.Configuration.Limits[0];
        Assert.Equal((RunStatus.Pass, source), (summary.Status, reading.Source));
        Assert.Equal(600, reading.Value, 1.0);
        Assert.Equal(500, reading.Headroom!.Value, 1.0);
        Assert.Null(reading.Share);
    }

    [Theory]
    [InlineData("theft", 1)]
    [InlineData("busy", 0)]
    public async Task A_goal_that_never_ends_is_a_finding(string namedCase, int findings)
    {
        var text = TestCampaigns.ReadCase("summary/endless-cost").Replace("queue in theft", $"queue in {namedCase}");

        var summary = (await RunAsync(text)).Summarise();

        Assert.Equal(findings, summary.Find("goal-not-finite").Count);
        Assert.Equal([("busy", 1), ("theft", 1)], summary.Scenario.Select(c => (c.Name, c.Stresses.Count)));
    }

    [Fact]
    public async Task A_run_without_limits_has_no_marks_and_no_checks()
    {
        var outcome = await RunAsync(Window[..Window.IndexOf("limits:", StringComparison.Ordinal)]);

        Assert.Single(outcome.Summarise().Find("no-limits"));
        Assert.DoesNotMatch("[✓✗]|Checks", outcome.Print());
    }

    [Fact]
    public async Task A_sweep_in_which_nothing_passes_shows_the_closest_and_recommends_nothing()
    {
        var summary = (await RunAsync(Window.Replace("13M USD", "1M USD"))).Summarise();

        Assert.Equal(CellRole.Closest, summary.Reported!.Role);
        Assert.DoesNotContain(summary.Configurations, c => c.IsRecommended || c.OnFrontier is true);
        Assert.Equal(FindingTopic.Open, Assert.Single(summary.Find("no-configuration-passes")).Topic);
    }

    [Theory]
    [InlineData("")]
    [InlineData("  - bridge.stolen.p50 in theft < 50M USD\n  - bridge.delay.mean in busy-day < 12h\n")]
    public async Task A_crowded_screen_keeps_the_region_and_the_line_to_paste(string furtherLimits)
    {
        var screen = (await RunAsync(TestCampaigns.ReadCase("summary/crowded-grid") + furtherLimits)).Print();

        Assert.Contains("Within limits", screen);
        Assert.Contains("- bridge.annualLoss <", screen);
        Assert.DoesNotContain("Continued in", screen);
    }

    [Fact]
    public void Replayed_transfers_are_an_assumption_in_the_terminal()
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "gate", "controls", "alarm-on-record.yaml");
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, ["paths=16"]);

        Assert.Contains("one history", CampaignRuns.RunAllCells(campaign).Print());
    }

    [Theory]
    [InlineData("calm", "Case calm      ETH")]
    [InlineData("ordinary-month", "Case ordinary-month: ETH")]
    public async Task The_name_of_a_case_stands_apart_from_its_stress(string name, string expected)
    {
        var outcome = await RunAsync(Crash.Replace(
            "scenario:", $"scenario:\n  cases: {{ {name}: [crash], quiet: [] }}", StringComparison.Ordinal));

        Assert.Contains(expected, outcome.Print());
    }

    private RunOutcome SimulateBriefly(string example)
    {
        var campaign = CampaignLoader.Load(
            ExampleFiles.Paths[example], BuiltInComponents.Catalog, ["paths=8"]);
        return Check(CampaignRuns.RunAllCells(campaign));
    }

    private async Task<RunOutcome> RunAsync(string text)
    {
        var run = await CampaignRunner.RunAsync(TestCampaigns.Parse(text));
        var provenance = new Provenance("run", "", "", "", "");
        var outcome = new RunOutcome(run.Campaign, run.Grid, run.Results, run.Frontier, run.Assessment, provenance);
        return Check(outcome with { Evidence = run.Evidence });
    }

    private RunOutcome Check(RunOutcome outcome)
    {
        output.WriteLine(outcome.Print());
        Summaries.AssertFits(outcome);
        Assert.InRange(Prose.GetWords(outcome.Print()).Count(word => word.Any(char.IsLetterOrDigit)), 10, 220);
        return outcome;
    }
}
