using ScenarioGrid.Grains.Gateway;

namespace ScenarioGrid.Grains.Monitors;

/// <inheritdoc cref="IMonitorRunLists"/>
internal sealed class MonitorRunLists(IGrainFactory grains) : IMonitorRunLists
{
    public async Task<MonitorRunList[]> ReadAsync(string owner)
    {
        var keys = await grains.GetGrain<IMonitorDirectoryGrain>(0).ListAsync(owner);
        return await Task.WhenAll(keys.Select(key => grains.GetGrain<IMonitorGrain>(key).ListRunsAsync()));
    }
}
