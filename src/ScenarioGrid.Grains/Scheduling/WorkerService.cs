using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>
/// The lifecycle participant that runs a silo's workers and its store monitor. They start once the silo is active, and
/// are the first to stop when it shuts down.
/// </summary>
internal sealed class WorkerService(Dispatcher dispatcher, StoreMonitor monitor, GridGauges gauges)
    : ILifecycleParticipant<ISiloLifecycle>, IDisposable
{
    private readonly CancellationTokenSource _drain = new();
    private readonly CancellationTokenSource _stop = new();
    private Task _work = Task.CompletedTask;

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(WorkerService), ServiceLifecycleStage.Active + 1, StartAsync, StopAsync);

    public void Dispose()
    {
        gauges.Dispose();
        _drain.Dispose();
        _stop.Dispose();
    }

    private async Task StartAsync(CancellationToken stop)
    {
        await monitor.StartAsync();
        _ = Task.Run(() => monitor.RunAsync(_stop.Token), CancellationToken.None);
        _work = Task.Run(() => dispatcher.RunAsync(_drain.Token), CancellationToken.None);
    }

    private async Task StopAsync(CancellationToken stop)
    {
        await _drain.CancelAsync();
        await _work.WaitAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _stop.CancelAsync();
    }
}
