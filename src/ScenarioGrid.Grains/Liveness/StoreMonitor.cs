using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>The periodic check that the job store responds, has kept its data and still trusts this silo.</summary>
/// <remarks>
/// A store that has lost all its data has a new epoch. A store that was restored, or has failed over to a lagging
/// replica, has an older version of a record that all silos keep advancing.
/// </remarks>
/// <param name="store">The job store.</param>
/// <param name="silo">This silo, which is fenced if the store is empty or lists the silo as faulty.</param>
/// <param name="time">The local clock, which only measures intervals.</param>
/// <param name="log">The silo's log.</param>
public sealed class StoreMonitor(IJobStore store, LocalSilo silo, TimeProvider time, ILogger<StoreMonitor> log)
{
    /// <summary>The time between checks.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan ClockInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromSeconds(60);

    private string? _epoch;
    private long _watermark;
    private bool _isLossRecorded = true;
    private bool _isStoreDown;
    private bool _isClockSkewed;
    private long _storeMs;
    private long _clockReadAt;
    private long _lastAttempt = time.GetTimestamp();
    private long _lastResponse = time.GetTimestamp();
    private long _upSince = time.GetTimestamp();

    /// <summary>The time since the last check started, whether or not it succeeded.</summary>
    public TimeSpan SinceAttempt => time.GetElapsedTime(_lastAttempt);

    /// <summary>The time since the store last responded. It is infinite before the first response.</summary>
    public TimeSpan SinceResponse => _epoch is null ? TimeSpan.MaxValue : time.GetElapsedTime(_lastResponse);

    /// <summary>The time for which the store has responded to every check, or zero if it does not respond.</summary>
    public TimeSpan Uptime => IsResponding ? time.GetElapsedTime(_upSince, _lastResponse) : TimeSpan.Zero;

    /// <summary>The store's clock in milliseconds since 1970, extrapolated from the last reading.</summary>
    public long NowMs => _storeMs + (long)time.GetElapsedTime(_clockReadAt).TotalMilliseconds;

    /// <summary>The store's memory use, which is read together with its clock.</summary>
    public StoreMemory Memory { get; private set; }

    private bool IsResponding => SinceResponse < 2 * Interval;

    /// <summary>Reads the store's epoch and clock. Call this before taking work.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task StartAsync()
    {
        _epoch = await store.GetOrSetEpochAsync(Guid.NewGuid().ToString("N"));
        await ReadClockAndMemoryAsync();
        await TryCheckAsync();
    }

    /// <summary>Checks the store until stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(Interval, time);
        await using var stopping = stop.Register(timer.Dispose);
        while (await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            await TryCheckAsync();
        }
    }

    /// <summary>Checks the store once, and logs the start and the end of an outage.</summary>
    /// <remarks>If the store later loses any write from before this call, a later check detects it.</remarks>
    public async Task TryCheckAsync()
    {
        _lastAttempt = time.GetTimestamp();
        try
        {
            await DetectDataLossAsync();
            await FenceIfFaultyAsync();
            if (time.GetElapsedTime(_clockReadAt) > ClockInterval)
            {
                await ReadClockAndMemoryAsync();
            }

            // This is last, because a full store rejects it.
            await AdvanceWatermarkAsync();
            if (_isStoreDown)
            {
                log.LogInformation("the store is available again");
            }

            _isStoreDown = false;
        }
        catch (StoreException e)
        {
            GridMeter.StoreFailures.Add(1);
            if (!_isStoreDown)
            {
                log.LogWarning("{Problem}; results are buffered until the store is available again", e.Message);
            }

            _isStoreDown = true;
        }
    }

    /// <summary>Checks whether the store has lost data, and records the loss for silos that start later.</summary>
    /// <returns>True if the store has lost all its data since this silo started.</returns>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<bool> DetectDataLossAsync()
    {
        // Other checks may run meanwhile, so only a version that was known before the read proves a rollback.
        var known = _watermark;
        var stored = (await store.ReadAsync(StoreKeys.Watermark))[0].Version;
        var isEmptied = _epoch is { } epoch && await store.GetOrSetEpochAsync(null) != epoch;
        _upSince = IsResponding ? _upSince : time.GetTimestamp();
        _lastResponse = time.GetTimestamp();
        _watermark = stored < known ? stored : Math.Max(_watermark, stored);
        if (isEmptied && !silo.Fence.Has(SiloFence.StoreLost))
        {
            log.LogCritical("STORE_LOST: the store has lost its data since this silo started. No campaign is reported "
                + "as successful; restore a backup, restart the silos, or submit again");
            silo.Fence.Fence(SiloFence.StoreLost);
            _isLossRecorded = false;
        }
        else if (stored < known)
        {
            log.LogCritical("STORE_LOST: the store was rolled back: it is a restored copy or a lagging replica. "
                + "Tasks are computed again; campaigns accepted since then are lost and must be submitted again");
            _isLossRecorded = false;
        }

        if (!_isLossRecorded)
        {
            var loss = new StoreEffect.Put(StoreKeys.DataLoss, BitConverter.GetBytes(await store.GetTimeAsync()));
            await store.ApplyAsync(new StoreChange(StoreKeys.NoRecord, 0, null, loss));
            _isLossRecorded = true;
        }

        return isEmptied;
    }

    private async Task AdvanceWatermarkAsync()
    {
        // If the write is rejected, another silo has advanced the version in the meantime.
        var version = _watermark;
        await store.ApplyAsync(new StoreChange(StoreKeys.Watermark, version, []));
        _watermark = Math.Max(_watermark, version + 1);
    }

    /// <summary>Fences a faulty silo. It keeps running, so that no supervisor restarts it on that machine.</summary>
    private async Task FenceIfFaultyAsync()
    {
        if (!silo.Fence.Has(SiloFence.WrongResults)
            && (await store.GetMembersAsync(StoreKeys.FaultySilos)).Contains(silo.Name))
        {
            log.LogCritical("WRONG_RESULTS: two other silos agree on a result that differs from this silo's, so it "
                + "takes no more work. Test this machine's memory and processor before starting a silo on it again");
            silo.Fence.Fence(SiloFence.WrongResults);
        }
    }

    private async Task ReadClockAndMemoryAsync()
    {
        Memory = await store.GetMemoryUsageAsync();
        _storeMs = await store.GetTimeAsync();
        _clockReadAt = time.GetTimestamp();
        var ahead = time.GetUtcNow() - DateTimeOffset.FromUnixTimeMilliseconds(_storeMs);
        var isSkewed = ahead.Duration() > MaxClockSkew;
        if (isSkewed && !_isClockSkewed)
        {
            log.LogWarning(
                "this machine's clock is {Seconds:0} s {Side} the store's: campaigns are not affected, but log "
                + "timestamps and token expiry are; synchronise the clock",
                ahead.Duration().TotalSeconds, ahead > TimeSpan.Zero ? "ahead of" : "behind");
        }

        _isClockSkewed = isSkewed;
    }
}
