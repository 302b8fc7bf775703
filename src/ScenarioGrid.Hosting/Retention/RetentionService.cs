using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting.Retention;

/// <summary>The service that keeps reporting this silo's retention periods to the retention grain.</summary>
/// <param name="grains">The grain factory.</param>
/// <param name="settings">The silo's settings.</param>
/// <param name="history">Receives the cluster's period for snapshots and history entries.</param>
/// <param name="lifetime">The host's lifetime.</param>
/// <param name="time">The clock.</param>
/// <param name="log">The logger.</param>
internal sealed class RetentionService(
    IGrainFactory grains, SiloSettings settings, ClusterPeriod history, IHostApplicationLifetime lifetime,
    TimeProvider time, ILogger<RetentionService> log) : BackgroundService
{
    /// <summary>The time for which the runs of monitors are kept if the operator has set no period.</summary>
    private static readonly TimeSpan DefaultMonitorRunPeriod = TimeSpan.FromDays(30);

    private static readonly TimeSpan ReportInterval = AgreedPeriod.MinWait / 4;

    /// <summary>Reports the periods once.</summary>
    internal async Task ReportAsync() => history.Value = await grains.GetGrain<IRetentionGrain>(0).Report(
        settings.Retention ?? TimeSpan.Zero, settings.Retention ?? DefaultMonitorRunPeriod,
        settings.Monitoring.Retention);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var registration = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await ReportAsync().WaitAsync(stoppingToken);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                log.LogDebug(e, "the retention grain does not respond");
            }

            await Task.Delay(ReportInterval, time, stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
