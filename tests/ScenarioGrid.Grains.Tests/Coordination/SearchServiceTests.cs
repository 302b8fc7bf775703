using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Coordination;

/// <summary>Tests of searches on real silos, against the same search on one thread.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class SearchServiceTests
{
    /// <summary>The push in the file is harmless. A larger one pays in a shallow pool, which is the first choice.
    /// </summary>
    private const string Text = """
        version: 1
        campaign: push
        seed: 7
        paths: 8
        scenario:
          horizon: 6m
          tick: 1m
          instances:
            token: {kind: gbm-market, spot: 1 USD}
            pool: {kind: constant-product-venue, market: token, liquidity: 2M USD, arbitrageTiming: next-tick}
            twap: {kind: twap-oracle, venue: pool, window: 2m}
            lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, initialUtilisation: 50 %,
                     cohorts: 4, policy: top-up}
          stress:
            - {name: push, at: 1m, attack: twap-manipulation, target: twap, lending: lender, budget: 20M USD,
               collateral: 10M USD, targetMultiple: 1.05, sizing: fixed, holdTime: 0s,
               fixed: [at, holdTime, maxWait, repeat, bundled]}
        sweep:
          pool.liquidity: {from: 2M USD, to: 2B USD, steps: 501, scale: log}
        objectives:
          cost: minimise pool.depth.mean
        limits:
          - lender.attackBadDebt.p50 < 100k USD
        uncertainties: {}
        """;

    private const string OracleText = """
        version: 1
        campaign: window
        seed: 7
        paths: 32
        scenario:
          horizon: 1d
          tick: 10m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 40M USD}
            twap: {kind: twap-oracle, venue: pool, window: 30m}
        sweep:
          twap.window: [10m, 30m, 2h]
        current: {twap.window: 30m}
        limits:
          - twap.lag.mean < 1 %
        uncertainties:
          eth.volatility: [100 %/yr]
        """;

    [Theory]
    [InlineData(2, false), InlineData(16, true)]
    public async Task A_search_with_a_challenge_is_one_campaign_and_has_the_results_of_one_thread(
        int workers, bool guesses)
    {
        var log = new PhaseList();
        var local = await RobustSearch.RunAsync(Read(Text), new LocalSearchHost(workers: 1, default) { Log = log });
        await using var cluster = await TestCluster.Start(silos: 2, workers: workers);

        var status = await RunAsync(cluster, new CampaignSubmission(Text, 64) { FollowUp = "balance" });

        Assert.Equal(guesses, status.Counts.GetValueOrDefault(CounterNames.Guesses) > 0);
        Assert.Contains(SearchPhase.Alternatives, log);
        await AssertSameAsync(local, cluster, status);
    }

    [Theory]
    [InlineData(0), InlineData(double.PositiveInfinity)]
    public async Task A_search_has_the_results_of_its_sweep_whether_or_not_its_cells_are_divided(double minSeconds)
    {
        var campaign = Read(OracleText);
        var local = await RobustSearch.RunAsync(campaign, new LocalSearchHost(workers: 1, default));
        var divided = new LocalSearchHost(workers: 8, default) { Policy = new DivisionPolicy(minSeconds) };
        await using var cluster = await TestCluster.Start(
            silos: 2, workers: 4, configure: silo => silo.Services.AddSingleton(new DivisionPolicy(minSeconds)));
        var submission = new CampaignSubmission(OracleText, 64) { FollowUp = "balance" };

        var status = await RunAsync(cluster, submission);

        await AssertSameAsync(local, cluster, status);
        Assert.Equal(CellResult.Hash(CellRunner.Run(new ScenarioPlan(local.CreateSweep()))), status.ResultHash);
        Assert.Equal(status.ResultHash, CellResult.Hash((await RobustSearch.RunAsync(campaign, divided)).Results));

        // The same submission finds the campaign that the search has become, until that is removed.
        Assert.False((await cluster.Service.SubmitAsync(submission, Caller.Local)).IsNew);
        await cluster.Service.RemoveAsync(status.Campaign, Caller.Local);
        var hash = CampaignRepository.ComputeContentHash(submission, status.Owner, status.Engine);
        Assert.Null((await cluster.Store.ReadAsync(StoreKeys.Accepted(hash)))[0].Value);
    }

    [Fact]
    public async Task A_reverse_stress_test_is_one_campaign_and_has_the_report_of_one_thread()
    {
        var result = await ReverseStressTest.RunAndAssessAsync(Read(OracleText), 2, new LocalSearchHost(1, default));
        var expected = ReverseStressReport.Create(result!, cell: 2);
        await using var cluster = await TestCluster.Start(silos: 2);

        var status = await RunAsync(cluster, new CampaignSubmission(OracleText, 64) { FollowUp = "reverse-stress-2" });

        Assert.NotEmpty(expected.Points);
        Assert.Equal(expected.ToBytes(), await cluster.Service.GetDecisionAsync(status.Campaign, Caller.Local));
        Assert.Equal(result!.Status, status.Status);
        Assert.Single(await cluster.Service.ListAsync(Caller.Local));
        Assert.Empty(await cluster.Store.GetMembersAsync(StoreKeys.Variants(status.Campaign)));
    }

    [Fact]
    public void The_report_of_a_reverse_stress_test_in_a_newer_format_is_refused()
    {
        var report = new ReverseStressReport
        {
            Reason = StatusReason.Checked, Sentences = ["It holds."], FailedCases = 0, Points = [], Rows = [],
            Unscaled = [],
        };
        ReverseStressReport Read(int schema) =>
            ReverseStressReport.Read((report with { Schema = schema }).ToBytes(), "window-01", "9.0.0+abc");

        Assert.Equal(report.Sentences, Read(RunManifest.CurrentSchema).Sentences);
        var error = Assert.Throws<RunFolderException>(() => Read(RunManifest.CurrentSchema + 1));
        Assert.Contains("9.0.0 or later", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Work_that_is_unknown_or_does_not_suit_the_campaign_is_rejected()
    {
        await using var cluster = await TestCluster.Start(silos: 1);

        foreach (var name in new[] { "", "assessment", "challenge-3x0", "reverse-stress-3", "reverse-stress--1" })
        {
            var submission = new CampaignSubmission(OracleText, 64) { FollowUp = name };
            var error = await Assert.ThrowsAsync<GridException>(
                () => cluster.Service.SubmitAsync(submission, Caller.Local));
            Assert.Equal(GridErrorCode.Invalid, error.Code);
        }
    }

    private static Campaign Read(string text) => CampaignLoader.Parse(text, TestCluster.Catalog);

    private static async Task<CampaignStatus> RunAsync(TestCluster cluster, CampaignSubmission submission) =>
        (await cluster.Run(submission)).Status;

    private static async Task AssertSameAsync(RobustSearchResult local, TestCluster cluster, CampaignStatus status)
    {
        var stored = await cluster.Service.GetSubmissionAsync(status.Campaign, Caller.Local);
        Assert.Single(await cluster.Service.ListAsync(Caller.Local));
        Assert.Equal(local.CreateSweep().Text, stored.Text);
        Assert.Equal(CellResult.Hash(local.Results.Select((r, cell) => r with { Cell = cell })), status.ResultHash);
        Assert.NotEmpty(await cluster.Service.GetDecisionAsync(status.Campaign, Caller.Local));

        // The cells were computed in the search, and not again as a sweep.
        Assert.DoesNotContain(status.GetPhases(), phase => phase.Name == TaskProgress.Sweep);
    }

    private sealed class PhaseList : List<SearchPhase>, ISearchLog
    {
        public void BeginRound(SearchPhase phase, Campaign campaign, int cells) => Add(phase);

        public void EndRound(SearchPhase phase, IReadOnlyList<CellResult> results)
        {
        }

        public void AddBrackets(IReadOnlyList<StressDirection> directions, ReverseStressProgress progress)
        {
        }
    }
}
