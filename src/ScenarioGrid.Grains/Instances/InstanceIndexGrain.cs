using System.Collections.Immutable;
using Orleans.CodeGeneration;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The names of one owner's instances, and that owner's quotas. The key is the owner.</summary>
[Alias("ScenarioGrid.IInstanceIndexGrain")]
[Version(1)]
internal interface IInstanceIndexGrain : IGrainWithStringKey
{
    [Alias("Find")]
    Task<IndexEntry?> FindAsync(string name);

    [Alias("List")]
    Task<IndexEntry[]> ListAsync();

    /// <summary>Adds a name if it is new, and returns the highest version that it had before a removal.</summary>
    /// <exception cref="GridException">CONFLICT: the name has another category. BUSY.</exception>
    [Alias("Add")]
    Task<int> AddAsync(string name, InstanceCategory category);

    /// <summary>Removes a name, and remembers its highest version.</summary>
    [Alias("Remove")]
    Task RemoveAsync(string name, int lastVersion);

    /// <summary>Sets the number of bytes that the tables of a name take. A decrease is always accepted.</summary>
    /// <exception cref="GridException">BUSY.</exception>
    [Alias("SetBytes")]
    Task SetBytesAsync(string name, long bytes);

    /// <summary>Returns the unused part of the quota of bytes. It is negative if the quota is exceeded.</summary>
    [Alias("GetFreeBytes")]
    Task<long> GetFreeBytesAsync();
}

/// <summary>The name of an instance, its category, and the highest version that the name had before.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.IndexEntry")]
[Immutable]
internal sealed record IndexEntry(
    [property: Id(0)] string Name, [property: Id(1)] InstanceCategory Category, [property: Id(2)] int LastVersion);

/// <summary>The persistent state of an owner's index.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceIndexState")]
[Immutable]
internal sealed record InstanceIndexState
{
    [Id(0)]
    public IndexEntry[] Instances { get; init; } = [];

    /// <summary>The most recently removed instances, oldest first.</summary>
    [Id(1)]
    public IndexEntry[] Removed { get; init; } = [];

    /// <summary>The size of the tables of each name, which may not be registered yet.</summary>
    [Id(2)]
    public ImmutableDictionary<string, long> Bytes { get; init; } = ImmutableDictionary<string, long>.Empty;
}

[RandomPlacement]
[GrainType("instance-index")]
internal sealed class InstanceIndexGrain(
    [PersistentState("instances")] IPersistentState<StoredValueState<InstanceIndexState>> storage,
    MonitoringOptions options) : Grain, IInstanceIndexGrain
{
    private const int MaxRemoved = 1000;

    /// <summary>The number of names beyond the quota that may have uploads, so that the state stays bounded.</summary>
    private const int MaxUnregistered = 100;

    private StoredValue<InstanceIndexState> Stored => field ??= new(storage);

    private string Owner => this.GetPrimaryKeyString();

    public async Task<IndexEntry?> FindAsync(string name) => Array.Find(await ListAsync(), entry => entry.Name == name);

    public async Task<IndexEntry[]> ListAsync() => (await ReadAsync()).Instances;

    public async Task<int> AddAsync(string name, InstanceCategory category)
    {
        if (await FindAsync(name) is { } existing)
        {
            return existing.Category == category
                ? existing.LastVersion
                : throw new GridException(GridErrorCode.Conflict,
                    $"{name} is registered as a {existing.Category}; remove it first, or use another name"
                        .ToLowerInvariant());
        }

        var state = await ReadAsync();
        RequireRoom(state.Instances.Length < options.MaxInstancesPerOwner, $"{options.MaxInstancesPerOwner} instances");
        if (state.Instances.Length == 0)
        {
            await GrainFactory.GetGrain<IInstanceOwnersGrain>(0).AddAsync(Owner);
        }

        var lastVersion = Array.Find(state.Removed, entry => entry.Name == name)?.LastVersion ?? 0;
        await Stored.SetAsync(state with
        {
            Instances = [.. state.Instances, new IndexEntry(name, category, lastVersion)],
            Removed = Array.FindAll(state.Removed, entry => entry.Name != name),
        });
        return lastVersion;
    }

    public async Task RemoveAsync(string name, int lastVersion)
    {
        if (await FindAsync(name) is { } entry)
        {
            var state = await ReadAsync();
            await Stored.SetAsync(state with
            {
                Instances = Array.FindAll(state.Instances, other => other.Name != name),
                Removed = [.. state.Removed.TakeLast(MaxRemoved - 1), entry with { LastVersion = lastVersion }],
            });
        }
    }

    public async Task SetBytesAsync(string name, long bytes)
    {
        var state = await ReadAsync();
        var sizes = bytes > 0 ? state.Bytes.SetItem(name, bytes) : state.Bytes.Remove(name);
        var before = state.Bytes.GetValueOrDefault(name);
        if (bytes > before)
        {
            var maxNames = (long)options.MaxInstancesPerOwner + MaxUnregistered;
            RequireRoom(sizes.Count <= maxNames, $"{options.MaxInstancesPerOwner} instances");
            var maxBytes = options.MaxBytesPerOwner;
            RequireRoom(sizes.Values.Sum() <= maxBytes, $"{maxBytes} bytes of snapshots");
        }

        if (bytes != before)
        {
            await Stored.SetAsync(state with { Bytes = sizes });
        }
    }

    public async Task<long> GetFreeBytesAsync() =>
        options.MaxBytesPerOwner - (await ReadAsync()).Bytes.Values.Sum();

    private async Task<InstanceIndexState> ReadAsync() => await Stored.GetAsync() ?? new InstanceIndexState();

    private void RequireRoom(bool hasRoom, string quota)
    {
        if (!hasRoom)
        {
            throw new GridException(GridErrorCode.Busy, $"{Owner} has reached the quota of {quota}; remove an "
                + "instance, or ask the operator to raise the quota");
        }
    }
}
