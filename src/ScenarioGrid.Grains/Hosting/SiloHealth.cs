using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Hosting;

/// <inheritdoc cref="ISiloHealth"/>
public sealed class SiloHealth(SiloPulse pulse, ComputePool compute, WarmUp? warmUp = null) : ISiloHealth
{
    public TimeSpan SinceRound => pulse.SinceRound;

    public TimeSpan SinceProgress =>
        pulse.SinceProgress > compute.StuckFor ? pulse.SinceProgress : compute.StuckFor;

    public bool IsDraining => pulse.IsDraining;

    public bool IsWarm => warmUp?.IsDone ?? true;
}
