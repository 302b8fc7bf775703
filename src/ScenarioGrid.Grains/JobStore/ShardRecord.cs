namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The ledger of one shard: which cells have results and which hash, who holds which lease, what went wrong with whom.
/// Pure bookkeeping: no store, no clock.
/// </summary>
/// <remarks>
/// Every cell is in exactly one of three states: done (with a hash), quarantined (done with an error), or open. An open
/// cell may be in one lease, or in two when one is a hedge. Deaths and errors blame single cells: what is suspect is
/// leased alone, and to silos on which it has not failed as long as there are any: the silo may be the bad one. Some
/// cells are leased once more when they are done, to another silo (<see cref="ShardChecks"/>).
/// </remarks>
public sealed partial class ShardRecord
{
    /// <summary>Silo deaths after which a cell is quarantined.</summary>
    public const int DeathsMost = 2;

    /// <summary>Engine errors after which a cell is quarantined.</summary>
    public const int ErrorsMost = 3;

    private readonly ulong[] _hashes;
    private readonly List<ShardLease> _leases = [];
    private readonly SortedDictionary<int, CellTrouble> _trouble = [];
    private CellSet _done = new();
    private CellSet _failed = new();
    private CellSet _abandoned = new();
    private long _token;

    /// <param name="count">Cells of the shard.</param>
    /// <param name="twice">Cells that two silos shall compute; null for none.</param>
    public ShardRecord(int count, IEnumerable<int>? twice = null)
    {
        Count = count;
        _hashes = new ulong[count];
        Checks = new ShardChecks(count, twice ?? []);
    }

    /// <summary>Cells of the shard.</summary>
    public int Count { get; }

    /// <summary>Cells with a result, quarantined ones among them.</summary>
    public CellSet Done => _done;

    /// <summary>Cells that are quarantined.</summary>
    public CellSet Failed => _failed;

    /// <summary>Leases that are live.</summary>
    public IReadOnlyList<ShardLease> Leases => _leases;

    /// <summary>Who computed what, and what is compared.</summary>
    public ShardChecks Checks { get; private set; }

    /// <summary>True when every cell has its result, and nothing waits for another silo's.</summary>
    public bool IsComplete => _done.Count == Count && Checks.Open.Count == 0;

    /// <summary>Hash of a cell's result, or 0.</summary>
    public ulong HashOf(int place) => _hashes[place];

    /// <summary>What went wrong with a cell so far.</summary>
    public CellTrouble TroubleOf(int place) => _trouble.GetValueOrDefault(place);

    /// <summary>True when no cell was ever leased or has a result.</summary>
    public bool IsFresh => _token == 0 && _done.Count == 0;

    /// <summary>Hands out cells that this silo shall check for another, one by one while there is other work, so that a
    /// silo that computes wrong is found early; else free cells, suspects alone.</summary>
    /// <returns>The lease, or null when no cell is free.</returns>
    public ShardLease? Take(LeaseWish wish, long nowMs)
    {
        // A worker asks when it has no lease: one that stands under its name is one whose answer it never got.
        _leases.RemoveAll(l => l.Silo == wish.Silo && l.Slot == wish.Slot);
        var most = _done.Count == Count ? wish.Most : 1;
        var free = Free(wish with { Most = most }, new CellSet(Checks.Open.Places.Where(_done.Contains)));
        free = free.Count > 0 ? free : Free(wish, new CellSet(Enumerable.Range(0, Count)).Without(_done));
        if (free.Count == 0)
        {
            // Checks that no silo can make are not waited for: there is one silo, or all have had their say.
            Checks.Waive(wish.Others is null ? [] : Untaken(Checks.Open).Where(
                p => !wish.Others.Append(wish.Silo).Any(s => Checks.MayCheck(s, p))));
            return null;
        }

        var trusted = free.TakeWhile(p => !_trouble.ContainsKey(p)).ToList();
        return Give(wish, trusted.Count > 0 ? trusted : free[..1], nowMs, isHedge: false);
    }

    /// <summary>Hands the open cells of a late lease to a second worker as well.</summary>
    /// <param name="wish">Who asks; never gets its own silo's cells.</param>
    /// <param name="nowMs">The store's clock.</param>
    /// <param name="holder">Says what is known of a lease's holder.</param>
    public ShardLease? Hedge(LeaseWish wish, long nowMs, Func<ShardLease, Holder> holder)
    {
        foreach (var late in _leases.Where(l => l.Silo != wish.Silo && holder(l) != Holder.Alive))
        {
            // At most two have the same cells; a hedge whose late worker was lost may be hedged itself.
            var rest = Rest(late);

            // The last cells first: the late worker, should it go on, meets them last.
            var places = rest.Places.Reverse().Where(p => MayTry(wish, p)).Take(Math.Max(1, wish.Most)).ToList();
            if (places.Count > 0 && _leases.All(l => l == late || l.Cells.IsApartFrom(rest)))
            {
                return Give(wish, places, nowMs, isHedge: true);
            }
        }

        return null;
    }

    /// <summary>Ends the waiting for checks where nothing else is left and they take too long: a slow silo must not
    /// hold up the end.</summary>
    /// <param name="areLate">True when checks are taking longer than a sound silo needs.</param>
    public void WaiveLate(bool areLate)
    {
        if (_done.Count == Count && Checks.Open.Count > 0 && areLate)
        {
            Checks.WaiveUndisputed();
            DropFinished();
        }
    }

    /// <summary>Voids the leases that nobody works on, and blames the cell that each lost holder was
    /// computing.</summary>
    /// <remarks>
    /// A death is silence, so a silo may come back from it: then the cell that was blamed had not killed it. Silos that
    /// fall silent together count as one death.
    /// </remarks>
    /// <param name="holder">Says what is known of a lease's holder.</param>
    /// <param name="executing">The cell that a lease's worker last said it computes, by its place, or -1.</param>
    /// <param name="lives">Says whether a silo that was silent once has spoken since.</param>
    /// <returns>Cells to quarantine, because too many silos died on them.</returns>
    public IReadOnlyList<int> Reclaim(
        Func<ShardLease, Holder> holder, Func<ShardLease, int> executing, Func<string, bool> lives)
    {
        _leases.RemoveAll(l => holder(l) == Holder.Idle);
        var blamed = new SortedDictionary<int, string>();
        foreach (var lost in _leases.Where(l => holder(l) == Holder.Lost).ToList())
        {
            _leases.Remove(lost);

            // A silo that dies of a check shall not meet it again: others make it.
            lost.Cells.Places.Where(_done.Contains).ToList().ForEach(p => Checks.Refuse(p, lost.Silo));
            var rest = lost.Cells.Without(_done).Places.ToList();
            rest.ForEach(p => _trouble[p] = TroubleOf(p) with { Attempts = TroubleOf(p).Attempts + 1 });
            var suspect = rest.Count == 1 ? rest[0] : executing(lost);
            if (rest.Contains(suspect))
            {
                blamed[suspect] = lost.Silo;
            }
        }

        foreach (var (place, silo) in blamed)
        {
            _trouble[place] = TroubleOf(place).AfterDeath(silo, lives);
        }

        DropFinished();
        return [.. blamed.Keys.Where(p => TroubleOf(p).Deaths >= DeathsMost)];
    }

    /// <summary>True while a lease is its worker's own.</summary>
    public bool IsLive(long token) => _leases.Any(l => l.Token == token);

    /// <summary>Puts in a result.</summary>
    /// <param name="token">The worker's token; 0 for results of an earlier run, which need none.</param>
    /// <param name="place">The cell.</param>
    /// <param name="hash">Hash of its bytes.</param>
    /// <param name="isFailed">True when the result is an error.</param>
    /// <param name="silo">Who computed it; "" for results of an earlier run.</param>
    public CellAnswer Commit(long token, int place, ulong hash, bool isFailed, string silo = "")
    {
        if (_done.Contains(place))
        {
            return Compare(place, hash, isFailed, silo);
        }

        if (token != 0 && !_leases.Any(l => l.Token == token && l.Cells.Contains(place)))
        {
            return CellAnswer.Stale;
        }

        Checks.Keep(place, silo);
        Close(place, hash, isFailed);
        return CellAnswer.Stored;
    }

    /// <summary>Holds a result against the one that is there.</summary>
    private CellAnswer Compare(int place, ulong hash, bool isFailed, string silo)
    {
        var (stored, isAsked) = (_hashes[place], Checks.MayCheck(silo, place));
        if (_abandoned.Contains(place))
        {
            // A worker that was given up may still come with a result: too late, but no contradiction.
            return stored == hash ? CellAnswer.Repeated : CellAnswer.Stale;
        }

        if (Checks.Compare(place, silo, stored, hash))
        {
            _failed.Remove(place);
            Close(place, hash, isFailed);
            return CellAnswer.Corrected;
        }

        DropFinished();
        return stored != hash ? CellAnswer.Conflict : isAsked ? CellAnswer.Confirmed : CellAnswer.Repeated;
    }

    /// <summary>Ends a cell without a worker: quarantined with an error.</summary>
    public void Quarantine(int place, ulong hash)
    {
        _abandoned.Add(place);
        Checks.Forget(place);
        Close(place, hash, isFailed: true);
    }

    private void Close(int place, ulong hash, bool isFailed)
    {
        _done.Add(place);
        _hashes[place] = hash;
        _trouble.Remove(place);
        if (isFailed)
        {
            _failed.Add(place);
        }

        DropFinished();
    }

    private void DropFinished() => _leases.RemoveAll(l => Rest(l).Count == 0);

    /// <summary>The cells of a lease whose results would tell something.</summary>
    public CellSet Rest(ShardLease lease) =>
        new(lease.Cells.Places.Where(p => !_done.Contains(p) || Checks.MayCheck(lease.Silo, p)));

    /// <summary>Gives a lease back; its open cells are free again, without blame.</summary>
    public void Release(long token) => _leases.RemoveAll(l => l.Token == token);

    /// <summary>Gives a lease back because the engine failed on a cell.</summary>
    /// <returns>True when the cell has failed so often that it must be quarantined.</returns>
    public bool Fail(long token, int place)
    {
        if (_leases.Find(l => l.Token == token) is not { } lease)
        {
            return false;
        }

        Release(token);
        if (place < 0 || _done.Contains(place))
        {
            Checks.Refuse(place, lease.Silo);
            DropFinished();
            return false;
        }

        _trouble[place] = TroubleOf(place).AfterError(lease.Silo);
        return TroubleOf(place).Errors >= ErrorsMost;
    }

    /// <summary>Opens cells again: results that the store lost, or quarantined cells that shall be tried
    /// anew.</summary>
    public void Reopen(IEnumerable<int> places)
    {
        foreach (var place in places)
        {
            _done.Remove(place);
            _failed.Remove(place);
            _abandoned.Remove(place);
            _hashes[place] = 0;
            Checks.Forget(place);

            // A new attempt must not meet activations of an old one.
            _trouble[place] = new CellTrouble(TroubleOf(place).Attempts + 1, 0, 0, null);
        }
    }

    /// <summary>False when a cell has failed on the silo that asks, and another may be left to try it; or when it is
    /// done, and the silo has nothing to add.</summary>
    private bool MayTry(LeaseWish wish, int place) => _done.Contains(place) ? Checks.MayCheck(wish.Silo, place)
        : TroubleOf(place).FailedOn is not { } failed || !failed.Contains(wish.Silo)
            || wish.Others?.All(failed.Contains) == true;

    private List<int> Free(LeaseWish wish, CellSet cells) =>
        [.. Untaken(cells).Where(p => MayTry(wish, p)).Take(Math.Max(1, wish.Most))];

    private IEnumerable<int> Untaken(CellSet cells)
    {
        var taken = new CellSet();
        _leases.ForEach(l => taken.Add(l.Cells));
        return cells.Without(taken).Places;
    }

    private ShardLease Give(LeaseWish wish, IReadOnlyList<int> places, long nowMs, bool isHedge)
    {
        // The clock is in the token, so that a store that lost its last writes still gives no token twice.
        _token = Math.Max(_token + 1, nowMs << 10);
        var attempt = places.Max(p => TroubleOf(p).Attempts) + (isHedge ? 1 : 0);
        var lease = new ShardLease(_token, attempt, wish.Silo, wish.Slot, nowMs, isHedge, new CellSet(places));
        _leases.Add(lease);
        return lease;
    }
}
