using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;
using ScenarioGrid.Bench;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Tests;

/// <summary>
/// An in-process cluster that can run the component kinds of <see cref="ReferenceCampaign"/>, the small fixed campaign
/// of the benchmarks. Tests sweep its parameter <c>vaults.copy</c> only to create many cells.
/// </summary>
public sealed class TestCluster : IAsyncDisposable
{
    /// <summary>The built-in component kinds and those defined for tests.</summary>
    public static ComponentCatalog Catalog { get; } = ReferenceCampaign.Catalog;

    private TestCluster(InProcessTestCluster cluster) => Cluster = cluster;

    public InProcessTestCluster Cluster { get; }

    public IGrainFactory Grains => Cluster.Client;

    /// <summary>The campaign service of the silo that the client is connected to.</summary>
    public ICampaignService Service => Grains.GetGrain<ICampaignServiceGrain>(0);

    /// <summary>The job store that all silos share.</summary>
    public MemoryStore Store { get; private init; } = null!;

    /// <summary>Starts a cluster.</summary>
    /// <param name="silos">Number of silos.</param>
    /// <param name="sliceTimeout">Time after which a time slice counts as stuck.</param>
    /// <param name="limits">The admission limits, or null for none.</param>
    /// <param name="wrapStore">Wraps the store for each silo. Pass null to use the store directly.</param>
    /// <param name="workers">Number of workers per silo.</param>
    /// <param name="configure">Configures each silo further, or null.</param>
    public static async Task<TestCluster> Start(
        int silos, TimeSpan? sliceTimeout = null, AdmissionLimits? limits = null,
        Func<IJobStore, IJobStore>? wrapStore = null, int workers = 1, Action<ISiloBuilder>? configure = null)
    {
        var builder = new InProcessTestClusterBuilder((short)silos);
        var store = new MemoryStore(TimeProvider.System);
        builder.ConfigureSilo((_, silo) =>
        {
            silo.Services.AddSingleton(wrapStore?.Invoke(store) ?? store);
            silo.Services.AddSingleton(limits ?? new AdmissionLimits(int.MaxValue, long.MaxValue));

            // A division depends on the speed of the machine, so only the tests that ask for it have one.
            silo.Services.AddSingleton(new DivisionPolicy(MinSeconds: double.PositiveInfinity));
            silo.AddScenarioGrid(Catalog, workers, sliceTimeout);
            configure?.Invoke(silo);
        });
        var cluster = builder.Build();
        await cluster.DeployAsync();
        return new TestCluster(cluster) { Store = store };
    }

    /// <summary>Runs a campaign to its end and collects its results.</summary>
    public async Task<(CampaignStatus Status, List<CellResult> Results)> Run(CampaignSubmission submission)
    {
        var client = new CampaignClient(Service, Caller.Local);
        var results = new List<CellResult>();
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var campaign = (await client.SubmitAsync(submission)).Campaign;
        using var sink = new StreamingSink([], results.AddRange);
        var status = await client.FollowAsync(campaign, sink, null, stop.Token);
        return (status, results);
    }

    public async ValueTask DisposeAsync() => await Cluster.DisposeAsync();
}
