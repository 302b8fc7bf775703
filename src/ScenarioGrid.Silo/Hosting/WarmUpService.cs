using Microsoft.Extensions.Hosting;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>Warms the silo on a compute thread while it joins its cluster.</summary>
public sealed class WarmUpService(WarmUp warmUp, ComputePool compute, HeartbeatService pulse) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        warmUp.RunAsync(compute.RunAsync, () => pulse.BusySlots > 0 || stoppingToken.IsCancellationRequested);
}
