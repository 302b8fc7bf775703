using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting.Retention;

/// <summary>The service that passes the configured retention period to the retention grain after start-up.</summary>
/// <param name="grains">The grain factory.</param>
/// <param name="settings">The silo's settings.</param>
/// <param name="lifetime">The host's lifetime.</param>
/// <param name="time">The clock.</param>
/// <param name="log">The logger.</param>
internal sealed class RetentionService(
    IGrainFactory grains, SiloSettings settings, IHostApplicationLifetime lifetime, TimeProvider time,
    ILogger<RetentionService> log) : BackgroundService
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var registration = lifetime.ApplicationStarted.Register(started.SetResult);
        try
        {
            await started.Task.WaitAsync(stoppingToken);
            while (true)
            {
                try
                {
                    await grains.GetGrain<IRetentionGrain>(0).SetPeriod(settings.Retention);
                    return;
                }
                catch (Exception e) when (e is not OperationCanceledException)
                {
                    // This is not urgent. Another silo may have set the period already, and the call is retried.
                    log.LogDebug(e, "the retention grain does not respond");
                    await Task.Delay(RetryDelay, time, stoppingToken);
                }
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The silo stopped before the period was set.
        }
    }
}
