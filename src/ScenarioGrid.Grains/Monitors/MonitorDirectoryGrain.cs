using Orleans.Concurrency;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The list of all monitors, which also enforces the quotas of their owners. The key is 0.</summary>
[Alias("ScenarioGrid.IMonitorDirectoryGrain")]
[GrainInterfaceType("ScenarioGrid.IMonitorDirectoryGrain")]
[Orleans.CodeGeneration.Version(1)]
internal interface IMonitorDirectoryGrain : IGrainWithIntegerKey
{
    /// <summary>Adds a monitor with the size of its tables, or updates that size.</summary>
    /// <exception cref="GridException">BUSY.</exception>
    [Alias("Add")]
    Task AddAsync(string monitor, long bytes);

    [Alias("Remove")]
    Task RemoveAsync(string monitor);

    /// <summary>Returns the keys of the monitors of one owner, or of all owners if it is null.</summary>
    [Alias("List")]
    Task<string[]> ListAsync(string? owner);
}

[GrainType("scenariogrid.monitor-directory")]
[RandomPlacement]
[Reentrant]
internal sealed class MonitorDirectoryGrain(
    [PersistentState("monitors")] IPersistentState<StoredValueState<Dictionary<string, long>>> state,
    MonitoringOptions options) : Grain, IMonitorDirectoryGrain
{
    private StoredValue<Dictionary<string, long>> Sizes => field ??= new(state);

    public Task AddAsync(string monitor, long bytes) => Sizes.UpdateAsync(sizes =>
    {
        sizes ??= [];
        if (sizes.TryGetValue(monitor, out var known) && known == bytes)
        {
            return sizes;
        }

        var owner = MonitorKey.Parse(monitor).Owner;
        var owned = sizes.Where(pair => pair.Key != monitor && MonitorKey.Parse(pair.Key).Owner == owner).ToList();
        if (owned.Count >= options.MaxMonitorsPerOwner)
        {
            throw new GridException(GridErrorCode.Busy, FormattableString.Invariant(
                $"{owner} has {owned.Count} monitors, and the limit is {options.MaxMonitorsPerOwner}: remove one"));
        }

        if (owned.Sum(pair => pair.Value) + bytes > options.MaxBytesPerOwner)
        {
            throw new GridException(GridErrorCode.Busy, FormattableString.Invariant(
                $"the monitors of {owner} would store more than {options.MaxBytesPerOwner:N0} bytes: remove one"));
        }

        return new Dictionary<string, long>(sizes) { [monitor] = bytes };
    });

    public Task RemoveAsync(string monitor) => Sizes.UpdateAsync(sizes =>
        sizes?.ContainsKey(monitor) == true ? sizes.Where(pair => pair.Key != monitor).ToDictionary() : sizes);

    public async Task<string[]> ListAsync(string? owner)
    {
        var sizes = await Sizes.GetAsync() ?? [];
        return [.. sizes.Keys.Where(key => owner is null || MonitorKey.Parse(key).Owner == owner)];
    }
}
