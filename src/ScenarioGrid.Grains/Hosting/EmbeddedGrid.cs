using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>
/// A single silo inside this process, for running a campaign locally. It uses the same grains as a cluster, but needs
/// no server or configuration.
/// </summary>
public sealed class EmbeddedGrid : IAsyncDisposable
{
    private readonly IHost _host;

    private EmbeddedGrid(IHost host) => _host = host;

    /// <summary>The silo's grain factory.</summary>
    public IGrainFactory Grains => _host.Services.GetRequiredService<IGrainFactory>();

    /// <summary>The grid's API.</summary>
    public ICampaignService Service => _host.Services.GetRequiredService<ICampaignService>();

    /// <summary>
    /// Stores results from an earlier run so that they are not computed again. Call this before submitting the
    /// campaign.
    /// </summary>
    /// <param name="campaign">The campaign's id.</param>
    /// <param name="cells">Number of cells in the campaign.</param>
    /// <param name="known">The results of the earlier run, in cell order.</param>
    public async Task RestoreAsync(string campaign, long cells, IEnumerable<CellResult> known)
    {
        var store = _host.Services.GetRequiredService<IJobStore>();
        foreach (var (number, shard) in GroupByShard(known))
        {
            var record = new ShardRecord(Shard.CountCells(number, cells));
            foreach (var result in shard)
            {
                var index = ShardRecord.GetIndex(result.Cell);
                record.Commit(index, ShardRecord.ComputeHash(result), isFailed: result.Error is not null);
            }

            var results = PackedResults.Pack([.. shard.Select(result => result.ToBytes())]);
            StoreEffect[] effects =
            [
                new StoreEffect.Append(StoreKeys.Results(campaign, number), results),
                new StoreEffect.Add(StoreKeys.Counters(campaign), CounterNames.Done, record.Done.Count),
                new StoreEffect.Add(StoreKeys.Counters(campaign), CounterNames.Failed, record.Failed.Count),
            ];
            await store.ApplyAsync(new StoreChange(StoreKeys.Shard(campaign, number), 0, record.ToBytes(), effects));
        }
    }

    /// <summary>Starts the silo on a free loopback port.</summary>
    /// <param name="catalog">The available component kinds.</param>
    /// <param name="workers">Number of worker slots.</param>
    /// <param name="plan">The plan of the campaign that the silo will run, or null if it is not built yet.</param>
    /// <param name="pathValues">Receives the values of the individual paths. May be null.</param>
    /// <param name="run">The run whose decision the silo makes. May be null.</param>
    /// <param name="store">The paths that need not be simulated again. May be null.</param>
    public static async Task<EmbeddedGrid> StartAsync(
        ComponentCatalog catalog, int workers, ScenarioPlan? plan = null, IPathSink? pathValues = null,
        RunFolder? run = null, SimulationStore? store = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        AddSilo(builder, silo => silo.AddScenarioGrid(catalog, workers));
        if (plan is not null)
        {
            builder.Services.AddSingleton(plan);
        }

        if (pathValues is not null)
        {
            builder.Services.AddSingleton(pathValues);
        }

        if (run is not null)
        {
            builder.Services.AddSingleton(run);
        }

        builder.Services.AddSingleton((store ?? SimulationStore.None).OrMemory());

        // The only user is the one who has started the run, and can stop it.
        builder.Services.AddSingleton(
            new RequestQueue { Timeout = Timeout.InfiniteTimeSpan, Memory = new(long.MaxValue) });

        // A sweep whose packed results exceed the memory is then refused, instead of ending without any.
        builder.Services.AddSingleton<IJobStore>(new MemoryStore(TimeProvider.System)
        {
            MemoryLimit = HeapShare.HeapBytes,
        });
        var host = builder.Build();
        await host.StartAsync();
        return new EmbeddedGrid(host);
    }

    /// <summary>Adds a silo that is the only one of its cluster, and logs only errors.</summary>
    /// <remarks>Orleans always opens a port for other silos. It has no authentication and every user of the machine
    /// can reach it, so this silo closes each connection at once.</remarks>
    /// <param name="builder">The host.</param>
    /// <param name="configure">Adds the silo's services.</param>
    public static void AddSilo(IHostApplicationBuilder builder, Action<ISiloBuilder> configure)
    {
        builder.Logging.AddConsole(o => o.LogToStandardErrorThreshold = LogLevel.Trace).SetMinimumLevel(LogLevel.Error)
            .AddFilter("Orleans", LogLevel.Critical);
        builder.UseOrleans(silo => configure(silo
            .UseLocalhostClustering(siloPort: FreePort.Reserve(), gatewayPort: 0)
            .Configure<EndpointOptions>(o => o.AdvertisedIPAddress = IPAddress.Loopback)
            .Configure<SiloConnectionOptions>(RefuseConnections)));
        builder.Services.RemoveAll<RecordStore>();
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
    }

    /// <summary>Groups ordered results, with only one shard of them in memory at a time.</summary>
    private static IEnumerable<(int Number, List<CellResult> Results)> GroupByShard(IEnumerable<CellResult> ordered)
    {
        using var results = ordered.GetEnumerator();
        for (var hasMore = results.MoveNext(); hasMore;)
        {
            var number = (int)(results.Current.Cell / Shard.Capacity);
            var shard = new List<CellResult>();
            for (; hasMore && results.Current.Cell / Shard.Capacity == number; hasMore = results.MoveNext())
            {
                shard.Add(results.Current);
            }

            yield return (number, shard);
        }
    }

    private static void RefuseConnections(SiloConnectionOptions options) =>
        options.ConfigureSiloInboundConnection(pipeline => pipeline.Use(_ => connection =>
        {
            connection.Abort();
            return Task.CompletedTask;
        }));
}
