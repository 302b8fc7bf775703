using System.Text;
using ScenarioGrid.Analysis;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Execution;

public sealed class DecisionServiceTests
{
    /// <summary>The push in the file is too small to pay, so the sweep alone passes. A larger one pays.</summary>
    internal const string Campaign = """
        version: 1
        campaign: push
        seed: 7
        paths: 32
        scenario:
          horizon: 20m
          tick: 12s
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 2M USD,
                   arbitrageTiming: next-tick}
            twap: {kind: twap-oracle, chain: chain, venue: pool, window: 1m}
            vaults: {kind: cdp-lending, chain: chain, oracle: twap, router: pool, debt: 50M USD, cohorts: 4,
                     initialUtilisation: 50 %, policy: top-up}
          stress:
            - {name: push, at: 5m, attack: twap-manipulation, target: twap, lending: vaults, chain: chain,
               budget: 60M USD, collateral: 40M USD, targetMultiple: 1.01, sizing: fixed}
        sweep:
          twap.window: [1m, 2m]
        current: {twap.window: 1m}
        objectives:
          loss: minimise vaults.badDebt.mean
        limits:
          - vaults.badDebt.p75 < 1M USD
        uncertainties: {}
        """;

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_cluster_gathers_the_same_evidence_and_reaches_the_same_status_as_one_thread()
    {
        var diagnostics = new DiagnosticBag();
        var campaign = CampaignFile.Read("push", Encoding.UTF8.GetBytes(Campaign), TestCluster.Catalog, diagnostics);
        Assert.True(campaign is not null, diagnostics.ToString());
        var local = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1, BlockPaths = 8 });
        await using var cluster = await TestCluster.Start(silos: 3);

        var (status, _) = await cluster.Run(new CampaignSubmission(Campaign, BlockPaths: 16));
        var evidence = await cluster.Service.GetDecisionAsync(status.Campaign, Caller.Local);

        Assert.NotEmpty(local.Evidence.TacticSearches);
        var read = DecisionFormat.Read(evidence, local.ResultHash)!;
        Assert.NotEmpty(read.Reruns!.Series);
        Assert.Equal(DecisionFormat.Write(local.Evidence with { Reruns = read.Reruns }, local.ResultHash), evidence);
        Assert.Equal(evidence, DecisionFormat.Write(read, local.ResultHash));
        Assert.Null(DecisionFormat.Read(evidence, "the hash of other results"));
        Assert.Equal(RunStatus.Fail, local.Assessment.Status);
        Assert.Equal(RunStatus.Fail, status.Status);

        await cluster.Service.RemoveAsync(status.Campaign, Caller.Local);
        Assert.Null((await cluster.Store.ReadAsync(StoreKeys.Decision(status.Campaign)))[0].Value);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_campaign_that_is_submitted_as_a_sweep_only_has_no_evidence()
    {
        await using var cluster = await TestCluster.Start(silos: 1);

        var (status, _) = await cluster.Run(new CampaignSubmission(Campaign, BlockPaths: 16) { FollowUp = "none" });

        Assert.Equal(RunStatus.Open, status.Status);
        Assert.Empty(await cluster.Service.GetDecisionAsync(status.Campaign, Caller.Local));
    }
}
