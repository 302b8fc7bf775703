using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The services of a silo that its workers use.</summary>
internal sealed class WorkerServices(
    LocalSilo silo, IClusterRuntime runtime, TimeProvider time, ILogger<Dispatcher> log)
{
    private long _sequence;

    public LocalSilo Silo { get; } = silo;

    public IClusterRuntime Runtime => runtime;

    public TimeProvider Time => time;

    public ILogger Log => log;

    public WorkerPool Pool { get; } = new(silo.Workers, silo.WorkerBytes);

    public SuspectPermit SuspectPermit { get; } = new();

    /// <summary>Returns a number that is larger than any that this silo has used before.</summary>
    public long NextSequence() => Interlocked.Increment(ref _sequence);

    /// <summary>Waits for some time, or until cancellation is requested.</summary>
    public Task PauseAsync(TimeSpan duration, CancellationToken stop) => new WakeSignal(time).WaitAsync(duration, stop);
}
