using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>One silo's local scheduling state for a campaign that it works on.</summary>
internal sealed class CampaignWork(CampaignRecord record, IJobStore store)
{
    private const double DeadlineFactor = 3;
    private const double MinDeadlineMs = 3000;
    private const double MinVerificationMs = 2000;

    /// <summary>
    /// Number of recent cell durations used to estimate deadlines. It is small so that the first cells, which include
    /// JIT compilation, soon drop out.
    /// </summary>
    private const int RecentCellCount = 20;

    private const double MaxRetrySeconds = 1;
    private const double MinPauseSeconds = 0.1;
    private const double MaxPauseSeconds = 30;

    /// <summary>The step between the shards at which successive searches start. A prime spreads them evenly.</summary>
    private const int StealStride = 7919;

    private readonly Lock _lock = new();
    private readonly Queue<double> _cellMs = new();
    private ShardRepository? _current;
    private int _stealCursor;
    private int _emptyRequests;
    private long _idleSince;

    /// <summary>Number of cells for which a second silo has computed an identical result, as last read.</summary>
    private long _confirmed;

    /// <summary>Number of confirmed cells when this silo began to wait for the remaining verifications.</summary>
    private long _confirmedBeforeIdle;

    private long _retryAt;
    private double _pauseSeconds = MinPauseSeconds;
    private long _pausedUntil;

    /// <summary>The campaign record as last read.</summary>
    public CampaignRecord Record { get; set; } = record;

    /// <summary>Number of cells with a result, as last read.</summary>
    public long Done { get; set; }

    /// <summary>The shard from which cells were last leased, which may have more.</summary>
    public ShardRepository? CurrentShard
    {
        get => Volatile.Read(ref _current);
        set => Volatile.Write(ref _current, value);
    }

    /// <summary>True if every shard has been started by some worker in the cluster.</summary>
    public bool AllShardsStarted { get; set; }

    /// <summary>
    /// The timestamp before which no lease should be requested, because no cell was free or an attempt failed.
    /// </summary>
    public long NextRequestAt => Math.Max(_retryAt, _pausedUntil);

    /// <summary>True while a worker of this silo is checking whether the campaign is complete.</summary>
    public bool IsBeingAudited { get; set; }

    /// <summary>
    /// Returns the index of the open shard at which to start the next search for cells in shards that other workers
    /// have started (work stealing). Successive calls return different shards.
    /// </summary>
    public int NextStealIndex(int openShards) =>
        (int)((uint)Interlocked.Add(ref _stealCursor, StealStride) % (uint)openShards);

    /// <summary>Updates the local state from the campaign's counters.</summary>
    public void UpdateCounters(IReadOnlyDictionary<string, long> counters)
    {
        Done = counters.GetValueOrDefault(CounterNames.Done);
        _confirmed = Math.Max(_confirmed, counters.GetValueOrDefault(CounterNames.Confirmed));
    }

    /// <summary>
    /// Records a lease request, and whether it obtained a lease (<paramref name="isTaken"/>). Each consecutive request
    /// that found no work doubles the delay before the next one.
    /// </summary>
    public void RecordRequest(bool isTaken, TimeProvider time)
    {
        _confirmedBeforeIdle = _idleSince == 0 ? _confirmed : _confirmedBeforeIdle;
        if (isTaken || Done < Record.Cells)
        {
            _idleSince = 0;
        }
        else if (_idleSince == 0)
        {
            _idleSince = time.GetTimestamp();
        }

        _emptyRequests = isTaken ? 0 : Math.Min(_emptyRequests + 1, 5);
        var waitSeconds = isTaken ? 0 : Math.Min(MaxRetrySeconds, 0.05 * (1 << _emptyRequests));
        _retryAt = time.GetTimestamp() + (long)(waitSeconds * time.TimestampFrequency);
    }

    /// <summary>
    /// Returns true if every cell has a result, but replica verification is taking too long. In replica verification, a
    /// second silo computes a sample of the cells again. The deadline grows with each confirmed cell, so a silo that
    /// makes steady progress is given time to finish.
    /// </summary>
    public bool IsVerificationOverdue(TimeProvider time) => _idleSince is not 0 and var since
        && time.GetElapsedTime(since).TotalMilliseconds
            > EstimateDeadlineMs((int)(_confirmed - _confirmedBeforeIdle) + 1, MinVerificationMs);

    /// <summary>
    /// Pauses this silo's work on the campaign, because the silo itself may be at fault. The pause is short after a
    /// cell has failed. While the store is unavailable, it doubles each time until a cell is finished.
    /// </summary>
    public void BackOff(bool isStoreDown, TimeProvider time)
    {
        lock (_lock)
        {
            var now = time.GetTimestamp();
            if (now >= _pausedUntil)
            {
                var seconds = isStoreDown ? _pauseSeconds : MinPauseSeconds;
                _pausedUntil = now + (long)(seconds * time.TimestampFrequency);
                _pauseSeconds = Math.Min(MaxPauseSeconds, 2 * seconds);
            }
        }
    }

    /// <summary>
    /// Clears the current shard because it has no free cells, unless another worker has already moved on to a new
    /// shard.
    /// </summary>
    public void MarkExhausted(ShardRepository? shard) => Interlocked.CompareExchange(ref _current, null, shard);

    /// <summary>Creates the repository for one of the campaign's shards.</summary>
    public ShardRepository OpenShard(int number) => new(store, Record, number);

    /// <summary>
    /// Computes the size of the next lease, from 1 to 256 cells. A lease covers about 8 time slices, but shrinks near
    /// the end of the campaign so that other workers do not sit idle.
    /// </summary>
    /// <param name="cellPathTicks">Number of path-ticks in one cell.</param>
    /// <param name="slicePathTicks">Number of path-ticks in one time slice.</param>
    /// <param name="workers">Number of workers that share the campaign.</param>
    public int ComputeLeaseSize(long cellPathTicks, long slicePathTicks, int workers)
    {
        var preferred = Math.Clamp(8 * slicePathTicks / Math.Max(1, cellPathTicks), 1, Shard.Capacity);
        var remaining = Record.Cells - Done;

        // Once all cells are done, only the few cells of each shard that await verification remain.
        if (remaining == 0)
        {
            return (int)preferred;
        }

        var halfShare = Math.Max(1, remaining / (2L * Math.Max(1, workers)));
        return (int)Math.Min(preferred, halfShare);
    }

    /// <summary>Records that a worker of this silo finished some cells in the given total time.</summary>
    public void RecordFinished(int cells, double milliseconds)
    {
        lock (_lock)
        {
            _pauseSeconds = MinPauseSeconds;
            for (var i = 0; i < Math.Min(cells, 8); i++)
            {
                _cellMs.Enqueue(milliseconds / cells);
            }

            while (_cellMs.Count > RecentCellCount)
            {
                _cellMs.Dequeue();
            }
        }
    }

    /// <summary>Estimates the longest time that a healthy worker needs for a lease, in milliseconds.</summary>
    /// <remarks>
    /// Each cell is allowed three times the duration of the slowest recent cell on this silo. There is no deadline
    /// until this silo has finished a cell.
    /// </remarks>
    /// <param name="cells">Number of cells in the lease.</param>
    /// <param name="minMs">The minimum result, which is 3 seconds by default.</param>
    public double EstimateDeadlineMs(int cells, double minMs = MinDeadlineMs)
    {
        lock (_lock)
        {
            return _cellMs.Count == 0 ? double.MaxValue : Math.Max(minMs, DeadlineFactor * _cellMs.Max() * cells);
        }
    }
}

/// <summary>A lease together with its shard repository and the local state of its campaign.</summary>
internal sealed record WorkItem(Lease Lease, ShardRepository Shard, CampaignWork Campaign);
