using ScenarioGrid.Analysis.Assessment;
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

    private static RunOutcome Run(int cases) => CampaignRuns.RunAllCells(TestCampaigns.Parse($$"""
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
        """));

    private static string Describe(string tvl, string bucket) => $"kind: multisig-bridge, tvl: {tvl}, immutable: true, "
        + $"inflow: 0 USD/s, outflow: 0 USD/s, limit: token-bucket, bucketCapacity: {bucket}, bucketRate: 1 USD/d";
}
