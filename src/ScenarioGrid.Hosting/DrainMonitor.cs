using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Hosting;

/// <summary>
/// The service that shuts the silo down gracefully when an operator has requested a drain through any silo.
/// </summary>
internal sealed class DrainMonitor(
    IJobStore store, LocalSilo silo, IHostApplicationLifetime lifetime, TimeProvider time,
    ILogger<DrainMonitor> log) : BackgroundService
{
    private readonly string _key = StoreKeys.Drain(silo.Name);

    /// <summary>Checks once for a drain request, and stops a draining silo whose tasks have finished.</summary>
    public async Task CheckAsync()
    {
        if (await TakeRequestAsync())
        {
            log.LogInformation("an operator requested a drain; the silo stops when its tasks have finished");
            silo.Drain();
        }

        if (silo is { IsDraining: true, BusyWorkers: 0 })
        {
            lifetime.StopApplication();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(StoreMonitor.Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await CheckAsync();
        }
    }

    /// <summary>Returns true if there is a drain request, and deletes the request.</summary>
    private async Task<bool> TakeRequestAsync()
    {
        var isRequested = false;
        try
        {
            var request = (await store.ReadAsync(_key))[0];
            isRequested = request.Value is not null;
            if (isRequested)
            {
                await store.ApplyAsync(new StoreChange(_key, request.Version, null));
            }
        }
        catch (StoreException)
        {
            // The store monitor logs the outage. A request that was read still applies, because its deletion may
            // have succeeded even though the response was lost.
        }

        return isRequested;
    }
}
