using Microsoft.Extensions.Hosting;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>A background check of the job store, so that health probes can respond without waiting for it.</summary>
internal sealed class StoreProbe(IJobStore store, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    private long _lastResponse = long.MinValue;

    /// <summary>The time since the store last responded.</summary>
    public TimeSpan SinceResponse =>
        Volatile.Read(ref _lastResponse) is var at && at == long.MinValue ? TimeSpan.MaxValue : time.GetElapsedTime(at);

    /// <summary>Checks the store once by reading its clock.</summary>
    public async Task CheckAsync()
    {
        try
        {
            await store.GetTimeAsync().WaitAsync(Interval, time);
            Volatile.Write(ref _lastResponse, time.GetTimestamp());
        }
        catch (Exception)
        {
            // A failure shows in the time since the last response. It must not stop the host.
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            await CheckAsync();
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }
}
