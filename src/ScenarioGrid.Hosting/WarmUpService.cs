using Microsoft.Extensions.Hosting;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Hosting;

/// <summary>The service that runs the JIT warm-up on a compute thread while the silo joins its cluster.</summary>
internal sealed class WarmUpService(WarmUp warmUp, ComputePool compute, LocalSilo silo) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        warmUp.RunAsync(compute.RunAsync, () => silo.BusyWorkers > 0 || stoppingToken.IsCancellationRequested);
}
