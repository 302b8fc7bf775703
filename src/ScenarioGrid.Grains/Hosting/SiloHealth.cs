using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Hosting;

/// <inheritdoc cref="ISiloHealth"/>
internal sealed class SiloHealth(
    LocalSilo silo, StoreMonitor store, StoreIsolationCheck isolation, ComputePool compute, WarmUp? warmUp = null)
    : ISiloHealth
{
    public TimeSpan SinceStoreCheck => store.SinceAttempt;

    public TimeSpan SinceStoreResponse => store.SinceResponse;

    public TimeSpan SinceProgress =>
        silo.SinceProgress > compute.StuckFor ? silo.SinceProgress : compute.StuckFor;

    public bool IsDraining => silo.IsDraining;

    public bool IsWarm => warmUp?.IsDone ?? true;

    public Task<bool> IsCutOffFromStoreAsync() => isolation.IsIsolatedAsync();
}
