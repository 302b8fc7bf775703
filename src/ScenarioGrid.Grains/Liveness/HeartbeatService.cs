using System.Text.Json;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>
/// The heartbeat service of a silo. Once a second it writes the state of the silo and its workers to the job store,
/// reads the store's clock, and checks that the store has not lost data.
/// </summary>
/// <param name="store">The job store.</param>
/// <param name="silo">The silo's name.</param>
/// <param name="workers">Number of worker slots.</param>
/// <param name="engine">Version of the engine.</param>
/// <param name="time">The local clock, used to measure intervals. Leases do not depend on its wall-clock time.</param>
/// <param name="fence">The silo's fence, which is set if the store loses its data.</param>
/// <param name="log">The silo's log.</param>
public sealed class HeartbeatService(
    IJobStore store, string silo, int workers, string engine, TimeProvider time, SiloFence fence,
    ILogger<HeartbeatService> log)
{
    /// <summary>State of a silo that takes work.</summary>
    public const string Working = "working";

    /// <summary>Time between heartbeats.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Time without a heartbeat after which a silo is considered dead and its leases are revoked.</summary>
    public static readonly TimeSpan DeadAfter = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Time without a heartbeat after which a silo is suspected, so that its cells may also be leased to a second
    /// worker.
    /// </summary>
    public static readonly TimeSpan SuspectAfter = TimeSpan.FromSeconds(3);

    /// <summary>Difference between the wall clocks of the silo and the store above which a warning is logged.</summary>
    public static readonly TimeSpan MaxClockSkew = TimeSpan.FromSeconds(60);

    private const int HeartbeatsPerCleanup = 300;

    private static readonly TimeSpan Retention = TimeSpan.FromHours(1);

    private readonly WorkerActivity[] _slots = [.. Enumerable.Range(0, workers).Select(_ => WorkerActivity.Idle)];
    private readonly FaultySiloFence _faultFence = new(store, silo, fence, log);
    private readonly Lock _lock = new();
    private readonly StoreEpochMonitor _epochMonitor = new(store, fence, log);
    private long _lastSuccess = time.GetTimestamp();
    private int _attempts;
    private long _lastAttempt = time.GetTimestamp();
    private long _lastProgress = time.GetTimestamp();
    private long _storeMs;
    private long _storeClockReadAt;
    private long _startedMs;
    private long _finishedCells;
    private double _pathTicks;
    private double _throughput;
    private double _reportedPathTicks;
    private long _stableSince = time.GetTimestamp();
    private TimeSpan _stableAfter = SuspectAfter;
    private bool _isStoreDown;
    private bool _isClockSkewed;

    /// <summary>The <see cref="ClusterVersion"/> of this silo.</summary>
    public string Engine => engine;

    /// <summary>The current activity of one worker.</summary>
    /// <param name="Campaign">The campaign's id, or "" if the worker is idle.</param>
    /// <param name="Shard">The shard of the worker's lease.</param>
    /// <param name="Token">The fencing token of the worker's lease.</param>
    /// <param name="Cell">The cell in progress, or -1 if there is none.</param>
    public sealed record WorkerActivity(string Campaign, int Shard, long Token, long Cell)
    {
        public static WorkerActivity Idle { get; } = new("", 0, 0, -1);
    }

    /// <summary>
    /// The content of a heartbeat, which is stored as JSON. The fields are those of <see cref="SiloSummary"/>.
    /// <c>WorkerBytes</c> is the memory that each worker may use, and <c>SpareThreads</c> is the number of compute
    /// threads that are available for ranges of blocks.
    /// </summary>
    public sealed record HeartbeatPayload(
        string Engine, long StartedMs, string State, long Cells, double PathTicksPerSecond, WorkerActivity[] Slots,
        string Host, long WorkerBytes = 0, int SpareThreads = 0);

    /// <summary>Name of the silo.</summary>
    public string Silo => silo;

    /// <summary>Number of worker slots.</summary>
    public int Workers => workers;

    /// <summary>Memory that each worker may use, in bytes.</summary>
    public long WorkerBytes { get; init; } = long.MaxValue;

    /// <summary>Returns the number of compute threads that are available for ranges of blocks.</summary>
    public Func<int> CountSpareThreads { get; init; } = () => 0;

    /// <inheritdoc cref="ISiloHealth.IsDraining"/>
    public bool IsDraining { get; private set; }

    /// <inheritdoc cref="ISiloHealth.SinceHeartbeatAttempt"/>
    public TimeSpan SinceHeartbeatAttempt => time.GetElapsedTime(Volatile.Read(ref _lastAttempt));

    /// <summary>Time since the last successful heartbeat.</summary>
    private TimeSpan SinceHeartbeat => time.GetElapsedTime(_lastSuccess);

    /// <summary>Time since a busy worker last finished a time slice, or zero if no worker is busy.</summary>
    public TimeSpan SinceProgress => BusySlots == 0 ? TimeSpan.Zero : time.GetElapsedTime(_lastProgress);

    /// <summary>Number of workers that hold a lease.</summary>
    public int BusySlots => _slots.Count(s => s.Token != 0);

    /// <summary>The store's clock, extrapolated from the last reading with the local clock.</summary>
    public long StoreNowMs => _storeMs + (long)time.GetElapsedTime(_storeClockReadAt).TotalMilliseconds;

    /// <summary>
    /// True if this silo has been connected to the store for long enough to declare other silos dead. After a store
    /// outage, every silo appears unresponsive until it sends its next heartbeat.
    /// </summary>
    public bool IsConnectionStable => time.GetElapsedTime(_stableSince) > _stableAfter && SinceHeartbeat < SuspectAfter;

    /// <inheritdoc cref="StoreEpochMonitor.DataLossMs"/>
    public long DataLossMs => _epochMonitor.DataLossMs;

    /// <summary>Marks the silo as draining.</summary>
    public void Drain() => IsDraining = true;

    /// <summary>Records the current activity of a worker.</summary>
    public void ReportActivity(int slot, WorkerActivity view)
    {
        if (view.Token != 0 && _slots[slot].Token == 0)
        {
            Volatile.Write(ref _lastProgress, time.GetTimestamp());
        }

        _slots[slot] = view;
    }

    /// <summary>Records that a worker has finished a time slice.</summary>
    public void ReportProgress(int cells, long pathTicks)
    {
        lock (_lock)
        {
            _finishedCells += cells;
            _pathTicks += pathTicks;
        }

        Volatile.Write(ref _lastProgress, time.GetTimestamp());
    }

    /// <summary>
    /// Reads the store's clock and its epoch, which changes if the store loses its data. Then sends the first
    /// heartbeat. Call this before taking work.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task StartAsync()
    {
        await _epochMonitor.StartAsync();
        await ReadClockAsync();
        _startedMs = _storeMs;
        await SendAsync();
    }

    /// <summary>Sends heartbeats until stopped, and keeps trying while the store is unavailable.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(Interval, time, stop);
                Volatile.Write(ref _lastAttempt, time.GetTimestamp());
                await SendAsync();
                if (++_attempts % HeartbeatsPerCleanup == 0)
                {
                    await RemoveOldHeartbeatsAsync();
                }
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return;
            }
            catch (Exception e)
            {
                // Heartbeats must continue after any error, because an unresponsive silo loses its leases.
                if (!_isStoreDown)
                {
                    log.LogWarning("{Problem}; results are buffered until the store is available again", e.Message);
                }

                _isStoreDown = true;
            }
        }
    }

    /// <summary>Removes the heartbeats of silos that have been unresponsive for more than an hour.</summary>
    private async Task RemoveOldHeartbeatsAsync()
    {
        foreach (var old in (await store.GetHeartbeatsAsync()).Where(b => b.AgeMs > Retention.TotalMilliseconds))
        {
            await store.RemoveHeartbeatAsync(old.Silo);
        }
    }

    /// <summary>
    /// Removes this silo's heartbeat on a clean shutdown, so that it is not treated as having crashed.
    /// </summary>
    public Task LeaveAsync() => store.RemoveHeartbeatAsync(silo);

    /// <summary>Sends one heartbeat.</summary>
    public async Task SendAsync()
    {
        await ReadClockAsync();
        if (await DetectDataLossAsync())
        {
            return;
        }

        await _faultFence.FenceIfFaultyAsync();
        var state = (fence.IsFenced, IsDraining) switch
        {
            (true, _) => "fenced",
            (false, true) => "draining",
            _ => Working,
        };
        var confirmedMs = _epochMonitor.LastHeartbeatMs;
        var host = $"{Environment.MachineName}/{Environment.ProcessId}";
        var payload = new HeartbeatPayload(
            engine, _startedMs, state, _finishedCells, UpdateThroughput(), _slots, host, WorkerBytes,
            Math.Min(workers, CountSpareThreads()));
        var (storedMs, nowMs) = await store.WriteHeartbeatAsync(silo, JsonSerializer.SerializeToUtf8Bytes(payload));
        if (SinceHeartbeat > SuspectAfter)
        {
            _stableSince = time.GetTimestamp();
            _stableAfter = SuspectAfter;
        }

        await DetectRollbackAsync(confirmedMs, storedMs);
        _epochMonitor.LastHeartbeatMs = nowMs;
        if (_isStoreDown)
        {
            _isStoreDown = false;
            log.LogInformation("the store is available again");
        }

        _lastSuccess = time.GetTimestamp();
    }

    /// <summary>
    /// Checks whether the store has lost its data since this silo started, and fences the silo if it has.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public Task<bool> DetectDataLossAsync() => _epochMonitor.DetectDataLossAsync();

    /// <summary>
    /// Returns the latest heartbeat of each silo. If the store was rolled back, all silos are treated as alive until
    /// they have had time to send a new heartbeat.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<HeartbeatRecord[]> ReadHeartbeatsAsync()
    {
        var confirmedMs = _epochMonitor.LastHeartbeatMs;
        var heartbeats = await store.GetHeartbeatsAsync();
        await DetectRollbackAsync(confirmedMs, heartbeats.FirstOrDefault(b => b.Silo == silo)?.LastHeartbeatMs);
        return heartbeats;
    }

    private async Task DetectRollbackAsync(long confirmedMs, long? storedMs)
    {
        // Other silos remove a heartbeat that is an hour old, so its absence then does not indicate a rollback.
        if (SinceHeartbeat < Retention && await _epochMonitor.DetectRollbackAsync(confirmedMs, storedMs))
        {
            _stableSince = time.GetTimestamp();
            _stableAfter = DeadAfter;
            await _epochMonitor.RecordDataLossAsync();
        }
    }

    private async Task ReadClockAsync()
    {
        var sent = time.GetTimestamp();
        var now = await store.GetTimeAsync();
        // A slow response gives an inaccurate reading, so it is used only if there is no earlier one.
        if (time.GetElapsedTime(sent) < TimeSpan.FromMilliseconds(100) || _storeMs == 0)
        {
            _storeMs = now;
            _storeClockReadAt = time.GetTimestamp();
            CompareClocks(time.GetUtcNow() - DateTimeOffset.FromUnixTimeMilliseconds(now));
        }
    }

    /// <summary>
    /// Warns about clock skew. Leases use only the store's clock, but log timestamps and the expiry of access tokens
    /// use the local clock.
    /// </summary>
    private void CompareClocks(TimeSpan ahead)
    {
        var isSkewed = ahead.Duration() > MaxClockSkew;
        if (isSkewed && !_isClockSkewed)
        {
            log.LogWarning(
                "this machine's clock is {Seconds:0} s {Side} the store's: leases are not affected, but log "
                + "timestamps and token expiry are; synchronise the clock",
                ahead.Duration().TotalSeconds, ahead > TimeSpan.Zero ? "ahead of" : "behind");
        }

        _isClockSkewed = isSkewed;
    }

    private double UpdateThroughput()
    {
        var seconds = Math.Max(1e-3, time.GetElapsedTime(_lastSuccess).TotalSeconds);
        lock (_lock)
        {
            // This exponential moving average covers about five heartbeats.
            _throughput += 0.2 * ((_pathTicks - _reportedPathTicks) / seconds - _throughput);
            _reportedPathTicks = _pathTicks;
            return _throughput;
        }
    }
}
