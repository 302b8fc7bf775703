using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Instances;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Grains.Tests.Instances;

/// <summary>The cluster that the tests of the registry share. Each test has its own user.</summary>
public sealed class RegistryFixture : IAsyncLifetime
{
    public const string Secret = "secret-key-" + "0123456789";

    private readonly ConcurrentDictionary<string, Channel<Func<PreparedSnapshot>>> _outcomes = [];

    public static MonitoringOptions Options { get; } = new()
    {
        Endpoints = new Dictionary<string, RpcEndpoint> { ["node"] = RpcEndpoint.Parse($"http://[::1]/{Secret}", "") },
        MinInterval = TimeSpan.FromHours(1),
        MaxInstancesPerOwner = 3,
        MaxVersionsPerInstance = 5,
        MaxBytesPerOwner = 1 << 20,
        Retention = TimeSpan.FromDays(10),
    };

    public MonitoringCluster Cluster { get; private set; } = null!;

    /// <summary>The earlier snapshot that each owner's last import received.</summary>
    internal ConcurrentDictionary<string, EarlierSnapshot> Earlier { get; } = [];

    public async Task InitializeAsync() => Cluster = await MonitoringCluster.StartAsync(
        Options, configure: silo => silo.Services.AddSingleton<ISnapshotImporter>(new ScriptedImporter(this)));

    public async Task DisposeAsync() => await Cluster.DisposeAsync();

    /// <summary>Lets the next import of a schedule's address end.</summary>
    public void Answer(RefreshSchedule schedule, Func<PreparedSnapshot> outcome) =>
        GetOutcomes(schedule).Writer.TryWrite(outcome);

    /// <summary>Delivers the reminder of a venue.</summary>
    public Task RemindAsync(Caller user, string venue) => Cluster.Grains.GetGrain<IVenueGrain>($"{user.Name}:{venue}")
        .AsReference<IRemindable>().ReceiveReminder(RegisteredInstanceGrain.ReminderName, default);

    public string[] GetRecords(Caller user, string grainType = "") => Array.FindAll(
        Cluster.Storage.GetKeys(), key => key.StartsWith(grainType) && key.Contains($"/{user.Name}:"));

    private Channel<Func<PreparedSnapshot>> GetOutcomes(RefreshSchedule schedule) =>
        _outcomes.GetOrAdd(schedule.Address, _ => Channel.CreateUnbounded<Func<PreparedSnapshot>>());

    private sealed class ScriptedImporter(RegistryFixture fixture) : ISnapshotImporter
    {
        public async Task<PreparedSnapshot> ImportAsync(
            RefreshSchedule schedule, string owner, EarlierSnapshot earlier, CancellationToken stop)
        {
            fixture.Earlier[owner] = earlier;
            return (await fixture.GetOutcomes(schedule).Reader.ReadAsync(stop))();
        }
    }
}

[CollectionDefinition(nameof(RegistryFixture))]
public sealed class RegistryTestGroup : ICollectionFixture<RegistryFixture>;
