using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Bench;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests that silos, which share work between cells, give the results of a run without sharing.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class ClusterSharingTests
{
    private const int BlockPaths = 16;

    private const string Text = """
        version: 1
        campaign: cluster-sharing
        paths: 32
        scenario:
          horizon: 8h
          tick: 5m
          stressTick: 5m
          instances:
            btc: {kind: gbm-market}
            eth: {kind: merton-jump-market, spot: 3000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 60M USD}
            feed: {kind: push-feed, chain: chain, market: eth}
            vaults: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 60M USD, cohorts: 4,
              policy: top-up}
          stress:
            - {name: crash, at: 1h, shock: price-jump, market: eth, size: -30 %, fall: 30m, recovery: 24h}
        sweep:
          vaults.liquidationThreshold: {from: 70 %, to: 85 %, steps: 6}
          btc.volatility: {from: 40 %/yr, to: 85 %/yr, steps: 10}
        """;

    private static readonly Lazy<string> ExpectedHash =
        new(() => CellResult.Hash(CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(Text), BlockPaths))));

    [Theory]
    [InlineData(1, false)]
    [InlineData(3, false)]
    [InlineData(3, true)]
    public async Task Sharing_does_not_change_the_results_of_a_cluster(int silos, bool killsOne)
    {
        await using var test = await TestCluster.Start(silos);
        var cluster = test.Cluster;
        var services = cluster.GetSiloServiceProvider(cluster.Silos[0].SiloAddress);
        var client = new CampaignClient(services.GetRequiredService<ICampaignService>(), Caller.Local);
        var replayedBefore = RecordingStore.Shared.Counts.Replayed;
        var campaign = (await client.SubmitAsync(new CampaignSubmission(Text, BlockPaths))).Campaign;
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        using var sink = new StreamingSink([], _ => { });
        var status = await client.FollowAsync(
            campaign, sink, progress => killsOne && progress.Done > 0 && cluster.Silos.Count == silos
                ? cluster.KillSiloAsync(cluster.Silos[^1])
                : Task.CompletedTask,
            stop.Token);
        Assert.Equal((CampaignState.Completed, ExpectedHash.Value), (status.State, status.ResultHash));
        Assert.Equal(killsOne ? silos - 1 : silos, cluster.Silos.Count);
        Assert.True(RecordingStore.Shared.Counts.Replayed > replayedBefore, RecordingStore.Shared.Counts.ToString());
    }
}
