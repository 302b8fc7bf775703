using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting.Tables;

public sealed class CaseLossesBlockTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(64)]
    public void Each_loss_belongs_to_one_case_and_the_largest_share_is_the_weakest(int cases)
    {
        var outcome = Run(cases);
        var screen = new SummaryScreen(outcome.Summarise());

        var table = Assert.Single(CaseLossesBlock.Create(screen.Summary).Tables);

        // The large bridge loses 10M of 100M USD in every case but the first, and the small one 5M of 10M in that.
        var small = Assert.Single(screen.Summary.LossesByCase, loss => loss.Instance == "small");
        Assert.Equal(("c0", 0.5), (small.Case, Math.Round(small.Share!.Value, 2)));
        Assert.Equal(cases, screen.Summary.LossesByCase.Count);
        Assert.Equal(cases * 2, table.Rows.Count * (table.Columns.Count - 1));
        Assert.EndsWith("small loses 50% in c0", Assert.Single(screen.Weakest.Items).Text, StringComparison.Ordinal);
        Assert.Equal(2, screen.Rows.Count);
        Summaries.AssertFits(outcome);
    }

    [Fact]
    public void No_picture_joins_losses_of_different_cases()
    {
        var outcome = Run(cases: 2);
        var summary = outcome.Summarise();

        var sweep = new PlottedSweep(summary, summary.Reported!.Configuration);

        Assert.Equal(2, summary.Losses.Count);
        Assert.Null(SpreadChart.Create(sweep, outcome.Campaign.Instances));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(8)]
    public void The_calm_case_has_what_an_instance_loses_anyway_and_changes_no_status(int cases)
    {
        // Bugs are so frequent that the small bridge loses its bucket without any shock.
        var campaign = Create(cases).WithOverrides(["small.bugRate=100 /yr", "scenario.horizon=60d"]);
        var plain = CampaignRuns.RunAllCells(campaign);
        var outcome = AddReruns(plain);
        var summary = outcome.Summarise();

        var table = Assert.Single(CaseLossesBlock.Create(summary).Tables);

        // The case c1 has the same paths, and its shock does not reach that bridge.
        var calm = Assert.Single(summary.CalmLosses);
        var unshocked = summary.LossesByCase.Single(loss => loss is { Instance: "small", Case: "c1" });
        Assert.Equal(unshocked with { Case = "(calm)" }, calm);
        Assert.Equal("(calm)", cases == 2 ? table.Columns[1].Heading : table.Rows[0].Values[0].Text);
        Assert.Equal((cases + 1) * 2, table.Rows.Count * (table.Columns.Count - 1));
        Assert.Equal(plain.Summarise().Reason, summary.Reason);
        Summaries.AssertFits(outcome);
    }

    [Fact]
    public void A_named_case_without_stress_is_the_calm_column_even_if_it_loses_nothing()
    {
        var campaign = Create(cases: 2).WithOverrides(["scenario.cases.quiet=[]"]);
        var outcome = AddReruns(CampaignRuns.RunAllCells(campaign));

        var table = Assert.Single(CaseLossesBlock.Create(outcome.Summarise()).Tables);

        Assert.Null(outcome.Evidence.Reruns!.CalmLosses);
        Assert.Equal(["Loss", "quiet", "c0", "c1"], table.Columns.Select(column => column.Heading));
    }

    private static RunOutcome AddReruns(RunOutcome outcome)
    {
        var runner = new LocalCaseRunner(outcome.Campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 });
        var reruns = DiagnosticReruns.Run(outcome.Campaign, outcome.Frontier, runner);
        return (outcome with { Evidence = outcome.Evidence with { Reruns = reruns } }).Reassess();
    }

    private static RunOutcome Run(int cases) => CampaignRuns.RunAllCells(Create(cases));

    private static Campaign Create(int cases) => TestCampaigns.Parse($$"""
        version: 1
        campaign: cases
        paths: 8
        scenario:
          horizon: 2h
          tick: 1h
          instances:
            small: {{{Describe("10M USD", "5M USD")}}}
            large: {{{Describe("100M USD", "10M USD")}}}
          stress:
            - {name: one, at: 0s, shock: key-compromise, target: small}
            - {name: other, at: 0s, shock: key-compromise, target: large}
          cases: {c0: [one], {{string.Join(", ", Enumerable.Range(1, cases - 1).Select(n => $"c{n}: [other]"))}}}
        limits: [small.stolen.p50 < 1M USD, large.stolen.p50 < 1M USD]
        """);

    private static string Describe(string tvl, string bucket) => $"kind: multisig-bridge, tvl: {tvl}, immutable: true, "
        + $"inflow: 0 USD/s, outflow: 0 USD/s, limit: token-bucket, bucketCapacity: {bucket}, bucketRate: 1 USD/d";
}
