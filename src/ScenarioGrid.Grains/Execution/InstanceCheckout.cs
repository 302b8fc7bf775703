using System.Diagnostics.CodeAnalysis;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The instance grains of one scenario grain. All instances are checked out for a time slice under one fencing token,
/// and checked in afterwards.
/// </summary>
internal sealed class InstanceCheckout(IGrainFactory grains, string key, Lease lease, IReadOnlyList<InstanceSpec> specs)
{
    private readonly IInstanceGrain[] _grains =
        [.. specs.Select(i => grains.GetGrain<IInstanceGrain>(
            GrainId.Create(GrainTypes.FromFamily(i.Kind.Family), $"{key}/{i.Name}")))];

    private long _fencingToken;

    /// <summary>Checks out every instance, in the order in which they are stepped.</summary>
    [SuppressMessage("Reliability", "CA2012", Justification = "Each task is awaited once, after all are started.")]
    public async Task<Instance[]> CheckOutAsync()
    {
        _fencingToken++;
        var handles = new ValueTask<InstanceHandle>[_grains.Length];
        for (var i = 0; i < handles.Length; i++)
        {
            handles[i] = _grains[i].CheckOut(_fencingToken, lease.Campaign, lease.ContentHash, i);
        }

        var instances = new Instance[handles.Length];
        for (var i = 0; i < handles.Length; i++)
        {
            instances[i] = (await handles[i]).Instance;
        }

        return instances;
    }

    /// <summary>Checks in every instance and reports the runner's position to it.</summary>
    public async Task CheckInAsync(CellRunner runner)
    {
        foreach (var instance in _grains)
        {
            await instance.CheckIn(_fencingToken, runner.Cell, runner.BlockIndex, runner.TicksDone);
        }
    }

    /// <summary>Releases every instance.</summary>
    public async Task EndAsync()
    {
        foreach (var instance in _grains)
        {
            await instance.End();
        }
    }
}
