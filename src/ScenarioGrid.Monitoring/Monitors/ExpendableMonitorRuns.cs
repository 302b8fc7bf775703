using ScenarioGrid.Grains.Gateway;

namespace ScenarioGrid.Monitoring.Monitors;

/// <summary>The old runs of all monitors of an owner.</summary>
internal sealed class ExpendableMonitorRuns(IGrainFactory grains) : IExpendableRuns
{
    public async Task<ExpendableRun[]> ListAsync(string owner)
    {
        var keys = await grains.GetGrain<IMonitorDirectoryGrain>(0).ListAsync(owner);
        var runs = await Task.WhenAll(keys.Select(key => grains.GetGrain<IMonitorGrain>(key).GetExpendableRunsAsync()));
        return [.. runs.SelectMany(list => list)];
    }
}
