using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>Ends the silo in order, as SIGTERM does, when an operator has asked for it through any silo.</summary>
public sealed class DrainWatch(
    ILedgerStore store, SiloPulse pulse, IHostApplicationLifetime lifetime, TimeProvider time,
    ILogger<DrainWatch> log) : BackgroundService
{
    private readonly string _key = LedgerKeys.Drain(pulse.Silo);

    /// <summary>Looks once, and ends the silo if it is asked to.</summary>
    public async Task Look()
    {
        if (await IsAsked())
        {
            log.LogInformation("an operator has asked this silo to end");
            lifetime.StopApplication();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(SiloPulse.Every, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await Look();
        }
    }

    /// <summary>Whether the silo is asked to end; the asking is over with it.</summary>
    private async Task<bool> IsAsked()
    {
        var isAsked = false;
        try
        {
            var asked = (await store.Read(_key))[0];
            isAsked = asked.Value is not null;
            if (isAsked)
            {
                await store.Apply(new StoreChange(_key, asked.Version, null));
            }
        }
        catch (StoreException)
        {
            // The pulse says that the store is silent. What was read counts: an answer may be lost after its deed.
        }

        return isAsked;
    }
}
