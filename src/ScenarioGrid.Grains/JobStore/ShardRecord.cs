namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The state of one shard: the hashes of its results, its leases and the failure history of its cells. This class only
/// does bookkeeping and uses neither the store nor a clock.
/// </summary>
/// <remarks>
/// Every cell is in exactly one of three states: done (with a hash), quarantined (done with an error), or open. An open
/// cell is in at most one lease, or in two if one of them is a hedged lease, which duplicates a slow worker's cells.
/// <para>
/// Silo deaths and engine errors are attributed to individual cells. A cell that has failed is leased on its own, and
/// preferably to a silo on which it has not failed, because the silo may be at fault. A sample of the finished cells is
/// leased again to another silo for verification (<see cref="ShardChecks"/>).
/// </para>
/// </remarks>
public sealed partial class ShardRecord
{
    /// <summary>Silo deaths after which a cell is quarantined.</summary>
    public const int DeathsMost = 2;

    /// <summary>Engine errors after which a cell is quarantined.</summary>
    public const int ErrorsMost = 3;

    private readonly ulong[] _hashes;
    private readonly List<ShardLease> _leases = [];
    private readonly SortedDictionary<int, CellTrouble> _failures = [];
    private CellSet _done = new();
    private CellSet _failed = new();
    private CellSet _abandoned = new();
    private long _token;

    /// <param name="count">Number of cells in the shard.</param>
    /// <param name="cellsToVerify">Indices of the cells that a second silo must verify, or null for none.</param>
    public ShardRecord(int count, IEnumerable<int>? cellsToVerify = null)
    {
        Count = count;
        _hashes = new ulong[count];
        Checks = new ShardChecks(count, cellsToVerify ?? []);
    }

    /// <summary>Number of cells in the shard.</summary>
    public int Count { get; }

    /// <summary>Cells with a result, including quarantined cells.</summary>
    public CellSet Done => _done;

    /// <summary>Cells that are quarantined.</summary>
    public CellSet Failed => _failed;

    /// <summary>The leases that are currently valid.</summary>
    public IReadOnlyList<ShardLease> Leases => _leases;

    /// <summary>The author of each result and the state of its verification.</summary>
    public ShardChecks Checks { get; private set; }

    /// <summary>True if every cell has a result and no verification is pending.</summary>
    public bool IsComplete => _done.Count == Count && Checks.Open.Count == 0;

    /// <summary>Returns the hash of a cell's result, or 0 if it has none.</summary>
    public ulong HashOf(int index) => _hashes[index];

    /// <summary>Returns the failure history of a cell.</summary>
    public CellTrouble TroubleOf(int index) => _failures.GetValueOrDefault(index);

    /// <summary>True if no cell has ever been leased and no cell has a result.</summary>
    public bool IsFresh => _token == 0 && _done.Count == 0;

    /// <summary>Leases cells that await verification or, if there are none for this silo, free cells.</summary>
    /// <remarks>
    /// Verification comes first so that a faulty silo is detected early. While other work remains, cells are verified
    /// one at a time. A cell with a failure history is leased on its own.
    /// </remarks>
    /// <returns>The lease, or null if no cell is available.</returns>
    public ShardLease? Take(LeaseWish request, long nowMs)
    {
        // A worker only asks when it has no lease. A lease under its name therefore means that the response was lost.
        _leases.RemoveAll(l => l.Silo == request.Silo && l.Slot == request.Slot);
        var maxCells = _done.Count == Count ? request.Most : 1;
        var free = FindFree(request with { Most = maxCells }, new CellSet(Checks.Open.Places.Where(_done.Contains)));
        free = free.Count > 0 ? free : FindFree(request, new CellSet(Enumerable.Range(0, Count)).Without(_done));
        if (free.Count == 0)
        {
            // Verification is waived if no silo can perform it: there is only one silo, or all silos have voted.
            Checks.Waive(request.Others is null ? [] : FindUnleased(Checks.Open).Where(
                p => !request.Others.Append(request.Silo).Any(s => Checks.MayCheck(s, p))));
            return null;
        }

        var withoutFailures = free.TakeWhile(p => !_failures.ContainsKey(p)).ToList();
        return Grant(request, withoutFailures.Count > 0 ? withoutFailures : free[..1], nowMs, isHedge: false);
    }

    /// <summary>
    /// Grants a hedged lease, which gives the unfinished cells of a slow worker to a second worker as well.
    /// </summary>
    /// <param name="request">The requesting worker. It never gets cells that its own silo holds.</param>
    /// <param name="nowMs">The store's clock.</param>
    /// <param name="holderState">Returns the state of a lease's holder.</param>
    public ShardLease? Hedge(LeaseWish request, long nowMs, Func<ShardLease, Holder> holderState)
    {
        foreach (var slowLease in _leases.Where(l => l.Silo != request.Silo && holderState(l) != Holder.Alive))
        {
            // At most two leases share a cell. A hedged lease can itself be hedged once the original is revoked.
            var remaining = Rest(slowLease);

            // The last cells are taken first, because the slow worker would reach them last.
            var indices = remaining.Places.Reverse()
                .Where(p => CanAttempt(request, p)).Take(Math.Max(1, request.Most)).ToList();
            if (indices.Count > 0 && _leases.All(l => l == slowLease || l.Cells.IsApartFrom(remaining)))
            {
                return Grant(request, indices, nowMs, isHedge: true);
            }
        }

        return null;
    }

    /// <summary>
    /// Waives overdue verification when no other work remains, so that a slow silo cannot delay completion.
    /// </summary>
    /// <param name="isOverdue">True if verification is taking longer than a healthy silo needs.</param>
    public void WaiveLate(bool isOverdue)
    {
        if (_done.Count == Count && Checks.Open.Count > 0 && isOverdue)
        {
            Checks.WaiveUndisputed();
            DropFinished();
        }
    }

    /// <summary>
    /// Revokes the leases that no worker is processing, and attributes each silo death to the cell that the silo was
    /// computing.
    /// </summary>
    /// <remarks>
    /// A silo is declared dead when its heartbeats stop, so it may recover. In that case the cell did not crash it, and
    /// the death is not counted. Silos that stop at the same time count as one death.
    /// </remarks>
    /// <param name="holderState">Returns the state of a lease's holder.</param>
    /// <param name="currentCell">
    /// Returns the index of the cell that a lease's worker last reported computing, or -1.
    /// </param>
    /// <param name="hasRecovered">Returns true if a silo that was unresponsive has since sent a heartbeat.</param>
    /// <returns>The cells to quarantine because too many silos died while computing them.</returns>
    public IReadOnlyList<int> Reclaim(
        Func<ShardLease, Holder> holderState, Func<ShardLease, int> currentCell, Func<string, bool> hasRecovered)
    {
        _leases.RemoveAll(l => holderState(l) == Holder.Idle);
        var blamed = new SortedDictionary<int, string>();
        foreach (var lost in _leases.Where(l => holderState(l) == Holder.Lost).ToList())
        {
            _leases.Remove(lost);

            // A silo that died while verifying a cell must not get that cell again.
            lost.Cells.Places.Where(_done.Contains).ToList().ForEach(p => Checks.Refuse(p, lost.Silo));
            var remaining = lost.Cells.Without(_done).Places.ToList();
            remaining.ForEach(p => _failures[p] = TroubleOf(p) with
            {
                Attempts = TroubleOf(p).Attempts + 1,
            });
            var suspect = remaining.Count == 1 ? remaining[0] : currentCell(lost);
            if (remaining.Contains(suspect))
            {
                blamed[suspect] = lost.Silo;
            }
        }

        foreach (var (index, silo) in blamed)
        {
            _failures[index] = TroubleOf(index).AfterDeath(silo, hasRecovered);
        }

        DropFinished();
        return [.. blamed.Keys.Where(p => TroubleOf(p).Deaths >= DeathsMost)];
    }

    /// <summary>Returns true if the lease with this token is still valid.</summary>
    public bool IsLive(long token) => _leases.Any(l => l.Token == token);

    /// <summary>Records a result.</summary>
    /// <param name="token">The lease's fencing token, or 0 for a result restored from an earlier run.</param>
    /// <param name="index">The cell's index in the shard.</param>
    /// <param name="hash">Hash of the result.</param>
    /// <param name="isFailed">True if the result is an error.</param>
    /// <param name="silo">The silo that computed the result, or "" for a result restored from an earlier run.</param>
    public CellAnswer Commit(long token, int index, ulong hash, bool isFailed, string silo = "")
    {
        if (_done.Contains(index))
        {
            return Compare(index, hash, isFailed, silo);
        }

        if (token != 0 && !_leases.Any(l => l.Token == token && l.Cells.Contains(index)))
        {
            return CellAnswer.Stale;
        }

        Checks.Keep(index, silo);
        Close(index, hash, isFailed);
        return CellAnswer.Stored;
    }

    /// <summary>Compares a new result with the stored one.</summary>
    private CellAnswer Compare(int index, ulong hash, bool isFailed, string silo)
    {
        var (stored, isVerification) = (_hashes[index], Checks.MayCheck(silo, index));
        if (_abandoned.Contains(index))
        {
            // A worker that was presumed dead may still deliver a result. That result is stale, but not a conflict.
            return stored == hash ? CellAnswer.Repeated : CellAnswer.Stale;
        }

        if (Checks.Compare(index, silo, stored, hash))
        {
            _failed.Remove(index);
            Close(index, hash, isFailed);
            return CellAnswer.Corrected;
        }

        DropFinished();
        if (stored != hash)
        {
            return CellAnswer.Conflict;
        }

        return isVerification ? CellAnswer.Confirmed : CellAnswer.Repeated;
    }

    /// <summary>Quarantines a cell, which completes it with an error instead of a worker's result.</summary>
    public void Quarantine(int index, ulong hash)
    {
        _abandoned.Add(index);
        Checks.Forget(index);
        Close(index, hash, isFailed: true);
    }

    private void Close(int index, ulong hash, bool isFailed)
    {
        _done.Add(index);
        _hashes[index] = hash;
        _failures.Remove(index);
        if (isFailed)
        {
            _failed.Add(index);
        }

        DropFinished();
    }

    private void DropFinished() => _leases.RemoveAll(l => Rest(l).Count == 0);

    /// <summary>Returns the cells of a lease that still need to be computed or verified.</summary>
    public CellSet Rest(ShardLease lease) =>
        new(lease.Cells.Places.Where(p => !_done.Contains(p) || Checks.MayCheck(lease.Silo, p)));

    /// <summary>Releases a lease. Its unfinished cells become free, and no failure is recorded.</summary>
    public void Release(long token) => _leases.RemoveAll(l => l.Token == token);

    /// <summary>Releases a lease because the engine failed on a cell.</summary>
    /// <returns>True if the cell has failed so often that it must be quarantined.</returns>
    public bool Fail(long token, int index)
    {
        if (_leases.Find(l => l.Token == token) is not { } lease)
        {
            return false;
        }

        Release(token);
        if (index < 0 || _done.Contains(index))
        {
            Checks.Refuse(index, lease.Silo);
            DropFinished();
            return false;
        }

        _failures[index] = TroubleOf(index).AfterError(lease.Silo);
        return TroubleOf(index).Errors >= ErrorsMost;
    }

    /// <summary>Reopens cells whose results the store has lost, or quarantined cells that are to be retried.</summary>
    public void Reopen(IEnumerable<int> indices)
    {
        foreach (var index in indices)
        {
            _done.Remove(index);
            _failed.Remove(index);
            _abandoned.Remove(index);
            _hashes[index] = 0;
            Checks.Forget(index);

            // The attempt number increases so that the new attempt does not reuse old grain activations.
            _failures[index] = new CellTrouble(TroubleOf(index).Attempts + 1, 0, 0, null);
        }
    }

    /// <summary>
    /// Returns true if the requesting silo may compute a cell. A finished cell must be one that the silo can verify. A
    /// cell that has failed on this silo is only allowed if it has also failed on all others.
    /// </summary>
    private bool CanAttempt(LeaseWish request, int index)
    {
        if (_done.Contains(index))
        {
            return Checks.MayCheck(request.Silo, index);
        }

        return TroubleOf(index).FailedOn is not { } failed || !failed.Contains(request.Silo)
            || request.Others?.All(failed.Contains) == true;
    }

    private List<int> FindFree(LeaseWish request, CellSet cells) =>
        [.. FindUnleased(cells).Where(p => CanAttempt(request, p)).Take(Math.Max(1, request.Most))];

    private IEnumerable<int> FindUnleased(CellSet cells)
    {
        var taken = new CellSet();
        _leases.ForEach(l => taken.Add(l.Cells));
        return cells.Without(taken).Places;
    }

    private ShardLease Grant(LeaseWish request, IReadOnlyList<int> indices, long nowMs, bool isHedge)
    {
        // The token includes the clock, so that no token is reused even if the store loses its latest writes.
        _token = Math.Max(_token + 1, nowMs << 10);
        var attempt = indices.Max(p => TroubleOf(p).Attempts) + (isHedge ? 1 : 0);
        var lease = new ShardLease(_token, attempt, request.Silo, request.Slot, nowMs, isHedge, new CellSet(indices));
        _leases.Add(lease);
        return lease;
    }
}
