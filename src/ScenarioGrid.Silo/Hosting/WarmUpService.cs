using Microsoft.Extensions.Hosting;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>Warms the silo on a compute thread while it joins its cluster.</summary>
public sealed class WarmUpService(WarmUp warmUp, ComputePool compute, SiloPulse pulse) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        warmUp.Run(compute.Run, () => pulse.BusySlots > 0 || stoppingToken.IsCancellationRequested);
}
