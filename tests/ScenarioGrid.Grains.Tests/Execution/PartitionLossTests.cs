using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;
using ScenarioGrid.Bench;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests of partitioned scenarios when a silo that hosts partitions leaves the cluster.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class PartitionLossTests
{
    private const int Cells = 40;

    private static readonly string Text = ReferenceCampaign.Text(paths: 64, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 120000s", StringComparison.Ordinal)
        + $"\nsweep:\n  vaults.copy: {{from: 1, to: {Cells}, steps: {Cells}}}\n";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_cell_fails_and_the_results_are_identical_when_a_silo_leaves_or_dies(bool isGraceful)
    {
        await using var cluster = await TestCluster.Start(silos: 3);
        var service = cluster.Cluster.GetSiloServiceProvider(cluster.Cluster.Silos[0].SiloAddress)
            .GetRequiredService<ICampaignService>();
        var client = new CampaignClient(service, Caller.Local);
        var campaign = (await client.SubmitAsync(new CampaignSubmission(Text, 64, IsPartitioned: true))).Campaign;
        var results = new List<CellResult>();
        var stopping = Task.CompletedTask;
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        using var sink = new StreamingSink([], results.AddRange);
        var status = await client.FollowAsync(campaign, sink, progress =>
        {
            // The last silo stops while cells are in progress.
            if (progress.Done > 3 && stopping.IsCompletedSuccessfully && cluster.Cluster.Silos.Count == 3)
            {
                Assert.True(progress.Done < Cells, "the campaign ended before the silo was stopped");
                stopping = StopLastSilo(cluster.Cluster, isGraceful);
            }

            return Task.CompletedTask;
        }, stop.Token);
        await stopping;
        Assert.Equal(2, cluster.Cluster.Silos.Count);
        Assert.All(results, r => Assert.Null(r.Error));
        Assert.Equal((CampaignState.Completed, Cells, 0), (status.State, status.Done, status.Failed));
        var (undisturbed, _) = await cluster.Run(new CampaignSubmission(Text, BlockPaths: 64));
        Assert.Equal(undisturbed.ResultHash, status.ResultHash);
    }

    private static Task StopLastSilo(InProcessTestCluster cluster, bool isGraceful) =>
        isGraceful ? cluster.StopSiloAsync(cluster.Silos[^1]) : cluster.KillSiloAsync(cluster.Silos[^1]);
}
