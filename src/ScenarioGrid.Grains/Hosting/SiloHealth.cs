using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Hosting;

/// <inheritdoc cref="ISiloHealth"/>
internal sealed class SiloHealth(HeartbeatService heartbeat, ComputePool compute, WarmUp? warmUp = null) : ISiloHealth
{
    public TimeSpan SinceHeartbeatAttempt => heartbeat.SinceHeartbeatAttempt;

    public TimeSpan SinceProgress =>
        heartbeat.SinceProgress > compute.StuckFor ? heartbeat.SinceProgress : compute.StuckFor;

    public bool IsDraining => heartbeat.IsDraining;

    public bool IsWarm => warmUp?.IsDone ?? true;
}
