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
/// leased again to another silo for verification (<see cref="ReplicaVerification"/>).
/// </para>
/// </remarks>
internal sealed partial class ShardRecord
{
    /// <summary>Silo deaths after which a cell is quarantined.</summary>
    public const int MaxDeaths = 2;

    /// <summary>Engine errors after which a cell is quarantined.</summary>
    public const int MaxErrors = 3;

    private readonly ulong[] _hashes;
    private readonly List<ShardLease> _leases = [];
    private readonly SortedDictionary<int, CellFailures> _failures = [];
    private CellSet _done = new();
    private CellSet _failed = new();

    /// <summary>
    /// The failed cells whose error was not returned by a worker, but recorded by <see cref="Quarantine"/>.
    /// </summary>
    private CellSet _abandoned = new();

    /// <summary>The fencing token of the latest lease.</summary>
    private long _token;

    /// <param name="count">Number of cells in the shard.</param>
    /// <param name="cellsToVerify">Indices of the cells that a second silo must verify, or null for none.</param>
    public ShardRecord(int count, IEnumerable<int>? cellsToVerify = null)
    {
        Count = count;
        _hashes = new ulong[count];
        Verification = new ReplicaVerification(count, cellsToVerify ?? []);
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
    public ReplicaVerification Verification { get; private set; }

    /// <summary>True if every cell has a result and no verification is pending.</summary>
    public bool IsComplete => _done.Count == Count && Verification.Pending.Count == 0;

    /// <summary>Returns the hash of a cell's result, or 0 if it has none.</summary>
    public ulong GetHash(int index) => _hashes[index];

    /// <summary>Returns the failure history of a cell.</summary>
    public CellFailures GetFailures(int index) => _failures.GetValueOrDefault(index);

    /// <summary>True if no cell has ever been leased and no cell has a result.</summary>
    public bool IsFresh => _token == 0 && _done.Count == 0;

    /// <summary>Leases cells that await verification or, if there are none for this silo, free cells.</summary>
    /// <remarks>
    /// Verification comes first so that a faulty silo is detected early. While other work remains, cells are verified
    /// one at a time. A cell with a failure history is leased on its own.
    /// </remarks>
    /// <returns>The lease, or null if no cell is available.</returns>
    public ShardLease? AcquireLease(LeaseRequest request, long nowMs)
    {
        // A worker only asks when it has no lease. A lease under its name therefore means that the response was lost.
        _leases.RemoveAll(l => l.Silo == request.Silo && l.Slot == request.Slot);
        var maxCells = _done.Count == Count ? request.MaxCells : 1;
        var free = FindFree(
            request with { MaxCells = maxCells }, new CellSet(Verification.Pending.Indices.Where(_done.Contains)));
        free = free.Count > 0 ? free : FindFree(request, new CellSet(Enumerable.Range(0, Count)).Except(_done));
        if (free.Count == 0)
        {
            // Verification is waived if no silo can perform it: there is only one silo, or all silos have voted.
            if (request.OtherSilos is { } otherSilos)
            {
                var allSilos = otherSilos.Append(request.Silo);
                Verification.Waive(FindUnleased(Verification.Pending)
                    .Where(index => !allSilos.Any(silo => Verification.CanVerify(silo, index))));
            }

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
    public ShardLease? Hedge(LeaseRequest request, long nowMs, Func<ShardLease, LeaseHolderState> holderState)
    {
        var slowLeases = _leases.Where(l => l.Silo != request.Silo && holderState(l) != LeaseHolderState.Alive);
        foreach (var slowLease in slowLeases)
        {
            // At most two leases share a cell. A hedged lease can itself be hedged once the original is revoked.
            var remaining = GetRemainingCells(slowLease);

            // The last cells are taken first, because the slow worker would reach them last.
            var indices = remaining.Indices.Reverse()
                .Where(p => CanAttempt(request, p)).Take(Math.Max(1, request.MaxCells)).ToList();
            if (indices.Count > 0 && _leases.All(l => l == slowLease || l.Cells.IsDisjointFrom(remaining)))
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
    public void WaiveOverdueVerification(bool isOverdue)
    {
        if (_done.Count == Count && Verification.Pending.Count > 0 && isOverdue)
        {
            Verification.WaiveUndisputed();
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
        Func<ShardLease, LeaseHolderState> holderState, Func<ShardLease, int> currentCell,
        Func<string, bool> hasRecovered)
    {
        _leases.RemoveAll(l => holderState(l) == LeaseHolderState.Idle);
        var blamed = new SortedDictionary<int, string>();
        foreach (var lost in _leases.Where(l => holderState(l) == LeaseHolderState.Dead).ToList())
        {
            _leases.Remove(lost);

            // A silo that died while verifying a cell must not get that cell again.
            lost.Cells.Indices.Where(_done.Contains).ToList().ForEach(p => Verification.RecordFailure(p, lost.Silo));
            var remaining = lost.Cells.Except(_done).Indices.ToList();
            remaining.ForEach(p => _failures[p] = GetFailures(p) with
            {
                Attempts = GetFailures(p).Attempts + 1,
            });
            var suspect = remaining.Count == 1 ? remaining[0] : currentCell(lost);
            if (remaining.Contains(suspect))
            {
                blamed[suspect] = lost.Silo;
            }
        }

        foreach (var (index, silo) in blamed)
        {
            _failures[index] = GetFailures(index).AfterDeath(silo, hasRecovered);
        }

        DropFinished();
        return [.. blamed.Keys.Where(p => GetFailures(p).Deaths >= MaxDeaths)];
    }

    /// <summary>Returns true if the lease with this token is still valid.</summary>
    public bool IsLive(long token) => _leases.Any(l => l.Token == token);

    /// <summary>Records a result.</summary>
    /// <param name="token">The lease's fencing token, or 0 for a result restored from an earlier run.</param>
    /// <param name="index">The cell's index in the shard.</param>
    /// <param name="hash">Hash of the result.</param>
    /// <param name="isFailed">True if the result is an error.</param>
    /// <param name="silo">The <see cref="ResultAuthor"/>, or "" for a result restored from an earlier run.</param>
    public CommitOutcome Commit(long token, int index, ulong hash, bool isFailed, string silo = "")
    {
        if (_done.Contains(index))
        {
            return Compare(index, hash, isFailed, silo);
        }

        if (token != 0 && !_leases.Any(l => l.Token == token && l.Cells.Contains(index)))
        {
            return CommitOutcome.Stale;
        }

        Verification.RecordAuthor(index, silo);
        Close(index, hash, isFailed);
        return CommitOutcome.Stored;
    }

    /// <summary>Compares a new result with the stored one.</summary>
    private CommitOutcome Compare(int index, ulong hash, bool isFailed, string silo)
    {
        var stored = _hashes[index];
        var isVerification = !ResultAuthor.IsJoint(silo) && Verification.CanVerify(silo, index);
        if (_abandoned.Contains(index))
        {
            // A worker that was presumed dead may still deliver a result. That result is stale, but not a conflict.
            return stored == hash ? CommitOutcome.Repeated : CommitOutcome.Stale;
        }

        if (Verification.Compare(index, silo, stored, hash))
        {
            _failed.Remove(index);
            Close(index, hash, isFailed);
            return CommitOutcome.Corrected;
        }

        DropFinished();
        if (stored != hash)
        {
            return CommitOutcome.Conflict;
        }

        return isVerification ? CommitOutcome.Confirmed : CommitOutcome.Repeated;
    }

    /// <summary>Quarantines a cell, which completes it with an error instead of a worker's result.</summary>
    public void Quarantine(int index, ulong hash)
    {
        _abandoned.Add(index);
        Verification.Clear(index);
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

    private void DropFinished() => _leases.RemoveAll(l => GetRemainingCells(l).Count == 0);

    /// <summary>Returns the cells of a lease that still need to be computed or verified.</summary>
    public CellSet GetRemainingCells(ShardLease lease) =>
        new(lease.Cells.Indices.Where(p => !_done.Contains(p) || Verification.CanVerify(lease.Silo, p)));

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
            Verification.RecordFailure(index, lease.Silo);
            DropFinished();
            return false;
        }

        _failures[index] = GetFailures(index).AfterError(lease.Silo);
        return GetFailures(index).Errors >= MaxErrors;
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
            Verification.Clear(index);

            // The attempt number increases so that the new attempt does not reuse old grain activations.
            _failures[index] = new CellFailures(GetFailures(index).Attempts + 1, 0, 0, null);
        }
    }

    /// <summary>
    /// Returns true if the requesting silo may compute a cell. A finished cell must be one that the silo can verify. A
    /// cell that has failed on this silo is only allowed if it has also failed on all others.
    /// </summary>
    private bool CanAttempt(LeaseRequest request, int index)
    {
        if (_done.Contains(index))
        {
            return Verification.CanVerify(request.Silo, index);
        }

        return GetFailures(index).FailedOn is not { } failed || !failed.Contains(request.Silo)
            || request.OtherSilos?.All(failed.Contains) == true;
    }

    private List<int> FindFree(LeaseRequest request, CellSet cells) =>
        [.. FindUnleased(cells).Where(p => CanAttempt(request, p)).Take(Math.Max(1, request.MaxCells))];

    private IEnumerable<int> FindUnleased(CellSet cells)
    {
        var taken = new CellSet();
        _leases.ForEach(l => taken.Add(l.Cells));
        return cells.Except(taken).Indices;
    }

    private ShardLease Grant(LeaseRequest request, IReadOnlyList<int> indices, long nowMs, bool isHedge)
    {
        // The token includes the clock, so that no token is reused even if the store loses its latest writes.
        _token = Math.Max(_token + 1, nowMs << 10);
        var attempt = indices.Max(p => GetFailures(p).Attempts) + (isHedge ? 1 : 0);
        var lease = new ShardLease(_token, attempt, request.Silo, request.Slot, nowMs, isHedge, new CellSet(indices));
        _leases.Add(lease);
        return lease;
    }
}
