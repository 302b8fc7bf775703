using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;
using ScenarioGrid.Bench;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Tests;

/// <summary>Silos in this process that run the reference campaign's kinds.</summary>
public sealed class TestCluster : IAsyncDisposable
{
    /// <summary>The kinds of ScenarioGrid and of the tests.</summary>
    public static ComponentCatalog Catalog { get; } = ReferenceCampaign.Catalog;

    private TestCluster(InProcessTestCluster cluster) => Cluster = cluster;

    public InProcessTestCluster Cluster { get; }

    public IGrainFactory Grains => Cluster.Client;

    /// <summary>The front of the silo that the client is connected to.</summary>
    public ICampaignFront Front => Grains.GetGrain<IFrontGrain>(0);

    /// <summary>The store of all silos.</summary>
    public MemoryStore Store { get; private init; } = null!;

    /// <summary>Starts so many silos with one worker each.</summary>
    /// <param name="silos">How many.</param>
    /// <param name="windowMost">Time after which a window counts as stuck.</param>
    /// <param name="limits">How much work they take on; null for any.</param>
    /// <param name="seen">The store as one silo sees it; null for as it is.</param>
    public static async Task<TestCluster> Start(
        int silos, TimeSpan? windowMost = null, AdmissionLimits? limits = null,
        Func<ILedgerStore, ILedgerStore>? seen = null)
    {
        var builder = new InProcessTestClusterBuilder((short)silos);
        var store = new MemoryStore(TimeProvider.System);
        builder.ConfigureSilo((_, silo) =>
        {
            silo.Services.AddSingleton(seen?.Invoke(store) ?? store);
            silo.Services.AddSingleton(limits ?? new AdmissionLimits(int.MaxValue, long.MaxValue));
            silo.AddScenarioGrid(Catalog, workers: 1, windowMost);
        });
        var cluster = builder.Build();
        await cluster.DeployAsync();
        return new TestCluster(cluster) { Store = store };
    }

    /// <summary>Runs a campaign to its end and collects its results.</summary>
    public async Task<(CampaignStatus Status, List<CellResult> Results)> Run(CampaignSubmission submission)
    {
        var client = new CampaignClient(Front, Caller.Local);
        var results = new List<CellResult>();
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var campaign = (await client.Submit(submission)).Campaign;
        using var sink = new StreamingSink([], results.AddRange);
        var status = await client.FollowAsync(campaign, sink, null, stop.Token);
        return (status, results);
    }

    public async ValueTask DisposeAsync() => await Cluster.DisposeAsync();
}
