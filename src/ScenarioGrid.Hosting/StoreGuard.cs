using Microsoft.Extensions.Hosting;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting;

/// <summary>The service that stops a silo which has lost Redis while it coordinates campaigns.</summary>
internal sealed class StoreGuard(ISiloHealth health, SiloShutdown shutdown, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        do
        {
            await Task.Delay(Interval, time, stoppingToken);
        }
        while (!await health.IsCutOffFromStoreAsync());

        // The silo cannot leave gracefully without Redis, and its campaigns wait until it is evicted.
        shutdown.Exit(SiloExitCode.LostMembership, "it cannot reach Redis, although other silos can");
    }
}
