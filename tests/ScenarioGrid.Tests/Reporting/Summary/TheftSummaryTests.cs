using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Reporting.Summary;

/// <summary>Tests where the money goes in the README's example, at its recommended settings.</summary>
public sealed class TheftSummaryTests
{
    private static readonly string Text = CreateText();

    [Fact]
    public async Task The_theft_depegs_the_token_and_liquidates_loans_through_all_pools()
    {
        var theft = Assert.Single((await SummariseAsync(Text)).Thefts);

        // The keys release the bucket of 12M USD, and 1M an hour for the 40 minutes until the pause.
        Assert.InRange(theft.Stolen, 12e6, 13.5e6);
        Assert.Equal(theft.Stolen, theft.Victims.Sum(victim => victim.Mean), tolerance: 0.01 * theft.Stolen);
        Assert.Equal("Token holders", theft.Victims.MaxBy(victim => victim.Mean)!.Party);
        var lender = Assert.Single(theft.Lenders);
        Assert.InRange(lender.Liquidated, 4e6, 12e6);
        Assert.InRange(lender.Borrowed + theft.Proceeds, 0.7 * theft.Stolen, theft.Stolen);

        // Equal prices divide the orders as the liquidity of 24M, 16M and 10M does.
        Assert.Equal(["pool-a", "pool-b", "pool-c"], theft.Venues.Select(venue => venue.Name));
        Assert.All(theft.Venues.Zip([0.48, 0.32, 0.2]), pair => Assert.Equal(pair.Second, pair.First.Share, 0.03));
    }

    [Theory]
    [InlineData("theft: [keys, thief]\n    busy-day: [rush]")]
    [InlineData("busy-day: [rush]\n    theft: [keys, thief]")]
    public async Task The_flow_is_read_in_the_case_of_the_theft(string cases)
    {
        var summary = await SummariseAsync(Text.Replace("theft: [keys, thief]\n    busy-day: [rush]", cases));

        var flow = Assert.IsType<FlowPlot>(TheftCharts.CreateFlow(summary, ComparedTheft.List(summary)[0])!.Plots[0]);

        Assert.Equal(("bridge", "lender", "router"), (flow.Source.Name, flow.Lender!.Name, flow.Venue.Name));
        Assert.All([flow.Theft, flow.Sale, flow.Loan!, flow.Liquidation!], edge => Assert.True(edge.Dollars > 1e6));
        Assert.Equal(3, flow.Pools.Count);
    }

    [Fact]
    public async Task A_change_that_prevents_the_theft_still_shows_the_victims_of_today()
    {
        const string Change = "current: {bridge.bucketCapacity: 12M USD, bridge.threshold: 13}\n"
            + "presets: {proposal: {bridge.threshold: 19}}\n";
        var text = Text.Replace("key-compromise, target: bridge", "key-compromise, target: bridge, organisations: 13");

        var summary = await SummariseAsync($"{text}{Change}limits: [thief.victimLoss.p50 in theft < 16M USD]");

        var theft = Assert.Single(ComparedTheft.List(summary));
        Assert.Null(TheftCharts.CreateFlow(summary, theft));
        Assert.All(theft.ListVictims(), victim => Assert.Equal(0, victim.After));
        Assert.InRange(theft.ListVictims().First().Before!.Value, 10e6, 13.5e6);
    }

    [Fact]
    public void The_replay_charts_the_price_that_moved()
    {
        var campaign = TestCampaigns.Parse(Text);
        var choice = PathChoice.Select(campaign, cell: 0, "0", _ => throw new InvalidOperationException())!;

        var series = new PathSeries(PathRecording.Record(new ScenarioPlan(campaign), cell: 0, path: 0), choice);

        Assert.Equal("price-token", PathChart.Create(series).First().Id);
    }

    /// <summary>Returns the example without its sweep and its limits, which the picture does not need.</summary>
    private static string CreateText()
    {
        var text = File.ReadAllText(Path.Combine(Corpus.Root, "examples", "whole-systems", "balance.yaml"))
            .ReplaceLineEndings("\n");
        var scenario = text[..text.IndexOf("\nsweep:", StringComparison.Ordinal)].Replace("paths: 128", "paths: 16")
            .Replace("      bucketRate:", "      bucketCapacity: 12M USD\n      bucketRate:")
            .Replace("      cohorts:", "      supplyCap: 10M USD\n      cohorts:");
        return $"{scenario}\nstore: []\n";
    }

    private static async Task<RunSummary> SummariseAsync(string text)
    {
        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse(text), new CampaignRunOptions { Workers = 1 });
        var outcome = new RunOutcome(
            result.Campaign, result.Grid, result.Results, result.Frontier, result.Assessment, new("", "", "", "", ""));
        return new ReportData(outcome with { Evidence = result.Evidence }).Summarise();
    }
}
