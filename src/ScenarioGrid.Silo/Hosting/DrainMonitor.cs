using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>Ends the silo in order, as SIGTERM does, when an operator has asked for it through any silo.</summary>
public sealed class DrainMonitor(
    IJobStore store, HeartbeatService pulse, IHostApplicationLifetime lifetime, TimeProvider time,
    ILogger<DrainMonitor> log) : BackgroundService
{
    private readonly string _key = StoreKeys.Drain(pulse.Silo);

    /// <summary>Looks once, and ends the silo if it is asked to.</summary>
    public async Task LookAsync()
    {
        if (await IsAskedAsync())
        {
            log.LogInformation("an operator has asked this silo to end");
            lifetime.StopApplication();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(HeartbeatService.Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await LookAsync();
        }
    }

    /// <summary>Whether the silo is asked to end; the asking is over with it.</summary>
    private async Task<bool> IsAskedAsync()
    {
        var isAsked = false;
        try
        {
            var asked = (await store.ReadAsync(_key))[0];
            isAsked = asked.Value is not null;
            if (isAsked)
            {
                await store.ApplyAsync(new StoreChange(_key, asked.Version, null));
            }
        }
        catch (StoreException)
        {
            // The pulse says that the store is silent. What was read counts: an answer may be lost after its deed.
        }

        return isAsked;
    }
}
