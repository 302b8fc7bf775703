using Orleans.Placement;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Persistence;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>One page of the history of a monitor. See <see cref="IMonitorArchive"/> for the methods.</summary>
[Alias("ScenarioGrid.IMonitorPageGrain")]
[GrainInterfaceType("ScenarioGrid.IMonitorPageGrain")]
[Orleans.CodeGeneration.Version(1)]
internal interface IMonitorPageGrain : IGrainWithStringKey
{
    [Alias("Read")]
    Task<MonitorEntry[]> ReadAsync();

    [Alias("Create")]
    Task CreateAsync(MonitorEntry[] entries);

    [Alias("Replace")]
    Task ReplaceAsync(MonitorEntry entry);

    [Alias("Delete")]
    Task DeleteAsync();
}

[GrainType("scenariogrid.monitor-page")]
[PreferLocalPlacement]
internal sealed class MonitorPageGrain(
    [PersistentState("entries")] IPersistentState<StoredValueState<MonitorEntry[]>> state) : Grain, IMonitorPageGrain
{
    private StoredValue<MonitorEntry[]> Entries => field ??= new(state);

    public async Task<MonitorEntry[]> ReadAsync() => await Entries.GetAsync() ?? [];

    public Task CreateAsync(MonitorEntry[] entries) => Entries.UpdateAsync(existing => existing ?? entries);

    public Task ReplaceAsync(MonitorEntry entry) => Entries.UpdateAsync(
        existing => existing?.Select(other => other.Number == entry.Number ? entry : other).ToArray());

    public Task DeleteAsync() => Entries.UpdateAsync(_ => null);
}
