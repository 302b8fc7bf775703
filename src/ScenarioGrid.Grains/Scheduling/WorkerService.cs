using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>
/// The lifecycle participant that runs a silo's workers and heartbeat. They start once the silo is active, and are the
/// first to stop when it shuts down.
/// </summary>
internal sealed class WorkerService(
    IGrainFactory grains, ComputePool compute, Dispatcher dispatcher, HeartbeatService heartbeat, SiloFence fence,
    WorkSignal signal, GridGauges gauges, TimeProvider time, ILoggerFactory logs)
    : ILifecycleParticipant<ISiloLifecycle>, IDisposable
{
    private readonly CancellationTokenSource _drain = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ILogger _log = logs.CreateLogger<WorkerService>();
    private Task _heartbeatLoop = Task.CompletedTask;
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
        await heartbeat.StartAsync();
        _heartbeatLoop = Task.Run(() => heartbeat.RunAsync(_stop.Token), CancellationToken.None);
        if (heartbeat.Workers > 0)
        {
            _work = Task.WhenAll(Enumerable.Range(0, compute.Threads).Select(
                slot => Task.Run(() => CreateWorker(slot).RunAsync(_drain.Token), CancellationToken.None)));
        }
    }

    private WorkerSlot CreateWorker(int slot) => new(
        slot, dispatcher, heartbeat, fence, key => grains.GetGrain<IScenarioGrain>(key), signal, time, _log);

    private async Task StopAsync(CancellationToken stop)
    {
        heartbeat.Drain();
        await _drain.CancelAsync();
        try
        {
            await _work.WaitAsync(WorkerSlot.DrainTimeout + TimeSpan.FromSeconds(2), time, stop);
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException)
        {
            _log.LogWarning("workers did not stop in time; their leases will expire");
        }

        await _stop.CancelAsync();
        await _heartbeatLoop;
        try
        {
            await heartbeat.LeaveAsync();
        }
        catch (StoreException e)
        {
            _log.LogWarning("shut down without removing the heartbeat: {Problem}", e.Message);
        }
    }
}
