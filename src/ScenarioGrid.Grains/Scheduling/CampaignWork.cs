using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>What one silo knows of a campaign it works on.</summary>
public sealed class CampaignWork(CampaignRecord record, ILedgerStore store)
{
    private const double LateFactor = 3;
    private const double LateLeastMs = 3000;
    private const double CheckLeastMs = 2000;

    /// <summary>Cells by whose slowest the others are judged: so few that the first ones, which also compile, are soon
    /// forgotten.</summary>
    private const int SlowestOf = 20;

    private const double AskAgainSecondsMost = 1;
    private const double RestSecondsLeast = 0.1;
    private const double RestSecondsMost = 30;
    private const int Thieves = 7919;

    private readonly Lock _lock = new();
    private readonly Queue<double> _cellMs = new();
    private ShardLedger? _current;
    private int _thieves;
    private int _refusals;
    private long _idleSince;
    private long _confirmed;
    private long _confirmedBeforeIdle;
    private long _askAgainAt;
    private double _restSeconds = RestSecondsLeast;
    private long _restsUntil;

    /// <summary>Record as last seen.</summary>
    public CampaignRecord Record { get; set; } = record;

    /// <summary>Cells with a result as last seen.</summary>
    public long Done { get; set; }

    /// <summary>The shard that last gave cells and may have more.</summary>
    public ShardLedger? Current
    {
        get => Volatile.Read(ref _current);
        set => Volatile.Write(ref _current, value);
    }

    /// <summary>True when every shard was begun by somebody.</summary>
    public bool AllBegun { get; set; }

    /// <summary>When it is worth asking again, after nothing was free or something failed; a timestamp.</summary>
    public long AskAgainAt => Math.Max(_askAgainAt, _restsUntil);

    /// <summary>True while some worker of this silo looks whether the campaign is complete.</summary>
    public bool IsBeingAudited { get; set; }

    /// <summary>Where the next thief of this silo begins among so many open shards: each at another.</summary>
    public int StealFrom(int open) => (int)((uint)Interlocked.Add(ref _thieves, Thieves) % (uint)open);

    /// <summary>Takes note of the campaign's counters.</summary>
    public void Count(IReadOnlyDictionary<string, long> counters) => (Done, _confirmed) =
        (counters.GetValueOrDefault(Counter.Done), Math.Max(_confirmed, counters.GetValueOrDefault(Counter.Confirmed)));

    /// <summary>A worker has asked; when there was nothing, the next one waits longer and longer.</summary>
    public void Asked(bool isTaken, TimeProvider time)
    {
        _confirmedBeforeIdle = _idleSince == 0 ? _confirmed : _confirmedBeforeIdle;
        _idleSince = isTaken || Done < Record.Cells ? 0 : _idleSince == 0 ? time.GetTimestamp() : _idleSince;
        _refusals = isTaken ? 0 : Math.Min(_refusals + 1, 5);
        var wait = isTaken ? 0 : Math.Min(AskAgainSecondsMost, 0.05 * (1 << _refusals));
        _askAgainAt = time.GetTimestamp() + (long)(wait * time.TimestampFrequency);
    }

    /// <summary>True when only checks by other silos are left, and the next one is overdue. They are judged by their
    /// pace, not by how many are left: the slower a silo is, the more it has left.</summary>
    public bool AreChecksLate(TimeProvider time) => _idleSince is not 0 and var since
        && time.GetElapsedTime(since).TotalMilliseconds
            > DueMs((int)(_confirmed - _confirmedBeforeIdle) + 1, CheckLeastMs);

    /// <summary>Leaves the campaign to other silos for a while, as this one may be the bad one: a moment after a cell
    /// failed, and longer and longer while the store does not answer, until a cell is finished.</summary>
    public void Rest(bool isStoreDown, TimeProvider time)
    {
        lock (_lock)
        {
            var now = time.GetTimestamp();
            if (now >= _restsUntil)
            {
                var seconds = isStoreDown ? _restSeconds : RestSecondsLeast;
                _restsUntil = now + (long)(seconds * time.TimestampFrequency);
                _restSeconds = Math.Min(RestSecondsMost, 2 * seconds);
            }
        }
    }

    /// <summary>A shard has no more cells; does not forget one that another worker has begun meanwhile.</summary>
    public void Exhausted(ShardLedger? shard) => Interlocked.CompareExchange(ref _current, null, shard);

    /// <summary>A shard's ledger.</summary>
    public ShardLedger Shard(int number) => new(store, Record, number);

    /// <summary>Cells of one lease, 1 to 256: work that fills some 8 windows, but never so much that the other workers
    /// run dry at the end.</summary>
    /// <param name="cellPathTicks">Path-ticks of one cell.</param>
    /// <param name="windowPathTicks">Path-ticks of one window of work.</param>
    /// <param name="workers">Workers that share the campaign.</param>
    public int CellsToLease(long cellPathTicks, long windowPathTicks, int workers)
    {
        var windows = Math.Clamp(8 * windowPathTicks / Math.Max(1, cellPathTicks), 1, Client.Contracts.Shard.Cells);
        var open = Record.Cells - Done;

        // When all are done, what is left are the few cells of each shard that a second silo checks.
        return (int)(open == 0 ? windows : Math.Min(windows, Math.Max(1, open / (2L * Math.Max(1, workers)))));
    }

    /// <summary>A worker of this silo has finished cells in so much time each.</summary>
    public void Finished(int cells, double milliseconds)
    {
        lock (_lock)
        {
            _restSeconds = RestSecondsLeast;
            for (var i = 0; i < Math.Min(cells, 8); i++)
            {
                _cellMs.Enqueue(milliseconds / cells);
            }

            while (_cellMs.Count > SlowestOf)
            {
                _cellMs.Dequeue();
            }
        }
    }

    /// <summary>
    /// Time that a lease of so many cells takes at most if its worker is sound: three times that of the slowest of the
    /// last cells here, and 3 s at least; without bound while this silo has finished none.
    /// </summary>
    /// <param name="cells">Cells of the lease.</param>
    /// <param name="leastMs">The least, where it is another.</param>
    public double DueMs(int cells, double leastMs = LateLeastMs)
    {
        lock (_lock)
        {
            return _cellMs.Count == 0 ? double.MaxValue : Math.Max(leastMs, LateFactor * _cellMs.Max() * cells);
        }
    }
}

/// <summary>A lease with its ledger and its campaign.</summary>
public sealed record Work(Lease Lease, ShardLedger Shard, CampaignWork Campaign);
