using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The repository of one shard in the job store. It updates the shard record with optimistic concurrency.
/// </summary>
/// <remarks>
/// The last record read is cached, so an uncontended change costs one store operation. Several workers can use an
/// instance concurrently, because the store's compare-and-set serialises their changes.
/// </remarks>
/// <param name="store">The job store.</param>
/// <param name="campaign">The campaign's id.</param>
/// <param name="shard">The shard's number.</param>
/// <param name="cells">Number of cells in the shard.</param>
/// <param name="incarnation">
/// The campaign's incarnation (<see cref="CampaignRecord.GetIncarnation"/>). Changes are rejected once that incarnation
/// is removed, even if a new campaign has the same id. Null for a shard that is filled before its campaign is accepted.
/// </param>
/// <param name="content">Hash of the submission, which is copied into each lease.</param>
/// <param name="cellsToVerify">Indices of the cells that a second silo must verify, or null for none.</param>
internal sealed class ShardRepository(
    IJobStore store, string campaign, int shard, int cells, byte[]? incarnation = null, string content = "",
    IEnumerable<int>? cellsToVerify = null)
{
    private const int MaxTries = 1000;

    private volatile Snapshot? _snapshot;

    /// <summary>Creates the repository for one shard of a campaign.</summary>
    public ShardRepository(IJobStore store, CampaignRecord campaign, int shard)
        : this(store, campaign.Id, shard, Shard.CountCells(shard, campaign.Cells), campaign.GetIncarnation(),
            campaign.ContentHash, ReplicaVerification.SelectSample(campaign, shard))
    {
    }

    /// <summary>The shard's number.</summary>
    public int Number => shard;

    private string Key => StoreKeys.Shard(campaign, shard);

    /// <summary>Reads the current record from the store.</summary>
    public async Task<ShardRecord> LoadAsync() => ToRecord(await RefreshAsync());

    /// <summary>
    /// Leases cells. It first revokes abandoned leases. It then leases free cells or, if there are none, cells that a
    /// slow worker also holds (a hedged lease).
    /// </summary>
    /// <param name="request">The worker and the number of cells that it wants.</param>
    /// <param name="nowMs">The store's clock.</param>
    /// <param name="holderState">Returns the state of a lease's holder. Pass null to lease free cells only.</param>
    /// <param name="currentCell">
    /// Returns the index of the cell that a lease's worker last reported computing, or -1.
    /// </param>
    /// <param name="hasRecovered">Returns true if a silo that was unresponsive has since sent a heartbeat.</param>
    /// <param name="isVerificationOverdue">True if only verification remains and it is overdue.</param>
    public Task<Lease?> AcquireLeaseAsync(
        LeaseRequest request, long nowMs, Func<ShardLease, LeaseHolderState>? holderState,
        Func<ShardLease, int> currentCell, Func<string, bool> hasRecovered, bool isVerificationOverdue = false) =>
        UpdateAsync<Lease?>(nowMs, (record, effects) =>
        {
            if (holderState is not null)
            {
                Reclaim(record, effects, holderState, currentCell, hasRecovered);
            }

            var lease = record.AcquireLease(request, nowMs)
                ?? (holderState is null ? null : record.Hedge(request, nowMs, holderState));
            if (lease is null)
            {
                record.WaiveOverdueVerification(isVerificationOverdue);

                // Results restored from an earlier run may have completed the shard before it was started.
                effects.CloseIfComplete(record);
                return null;
            }

            effects.AddToCounter(CounterNames.Leases, 1);
            if (lease.IsHedge)
            {
                effects.AddToCounter(CounterNames.Hedges, 1);
                effects.Log($"late: {lease.Cells.Count} cells of a slow worker are also leased to {lease.Silo}");
            }

            return new Lease(campaign, shard, lease.Token, lease.Attempt,
                [.. lease.Cells.Indices.Select(p => Shard.FirstCell(shard) + p)], lease.IsHedge, content)
            {
                IsVerification = lease.Cells.Indices.Any(record.Done.Contains),
            };
        }, ifRemoved: null);

    /// <summary>Stores the results of a lease. Each cell is stored at most once.</summary>
    /// <param name="token">The lease's fencing token, or 0 for results restored from an earlier run.</param>
    /// <param name="batch">The serialised results.</param>
    /// <param name="nowMs">The store's clock, or 0 to write nothing to the campaign's log.</param>
    /// <param name="silo">The silo that computed the results, or "" for results restored from an earlier run.</param>
    public Task<CommitSummary> CommitAsync(long token, ResultBatch batch, long nowMs = 0, string silo = "")
    {
        var results = batch.Results.Select(bytes => CellResult.Read(bytes)).ToList();
        var rejected = new CommitSummary(
            Stored: 0, Repeated: 0, Stale: results.Count, Conflicts: 0, IsLive: false, IsComplete: false);

        // If the store has lost the shard record, no token is valid and the record must stay unchanged.
        return UpdateAsync(nowMs, (record, effects) => token != 0 && record.IsFresh
            ? rejected
            : Commit(record, effects, token, silo, batch, results), ifRemoved: rejected);
    }

    /// <summary>Releases a lease. Its unfinished cells become free, and no failure is recorded.</summary>
    /// <returns>True if the lease was still valid.</returns>
    public Task<bool> ReleaseAsync(long token) => UpdateAsync(0, (record, _) =>
    {
        var isLive = record.IsLive(token);
        record.Release(token);
        return isLive;
    }, ifRemoved: false);

    /// <summary>Releases a lease because the engine failed on a cell. The third failure quarantines the cell.</summary>
    /// <param name="token">The lease's fencing token.</param>
    /// <param name="cell">The cell that failed, or -1 if it is not known.</param>
    /// <param name="error">The error message.</param>
    /// <param name="nowMs">The store's clock, or 0 to write nothing to the campaign's log.</param>
    /// <returns>True if the cell was quarantined.</returns>
    public Task<bool> FailAsync(long token, long cell, string error, long nowMs = 0) =>
        UpdateAsync(nowMs, (record, effects) =>
        {
            var index = cell < 0 ? -1 : (int)(cell - Shard.FirstCell(shard));
            var mustQuarantine = record.Fail(token, index);
            Quarantine(record, effects, mustQuarantine ? [index] : [], error);
            return mustQuarantine;
        }, ifRemoved: false);

    /// <summary>Reopens cells and returns the shard to the set of open shards.</summary>
    /// <param name="select">Selects the indices of the cells to reopen from the current record.</param>
    /// <param name="counter">The counter to which the number of reopened cells is added, or null.</param>
    /// <param name="claim">
    /// The campaign record as the auditor claimed it. Nothing is reopened if the record has changed, because the
    /// campaign has ended or another silo has taken over the audit.
    /// </param>
    /// <returns>The number of cells that were reopened.</returns>
    public Task<int> ReopenAsync(
        Func<ShardRecord, IReadOnlyCollection<int>> select, string? counter, CampaignRecord claim) =>
        UpdateAsync(0, (record, effects) =>
        {
            var indices = select(record);
            effects.AddToCounter(CounterNames.Done, -indices.Count(record.Done.Contains));
            effects.AddToCounter(CounterNames.Failed, -indices.Count(record.Failed.Contains));
            if (counter is not null)
            {
                effects.AddToCounter(counter, indices.Count);
            }

            record.Reopen(indices);
            effects.OpenIfIncomplete(record);
            return indices.Count;
        }, ifRemoved: 0, new StoreEffect.Require(StoreKeys.Campaign(campaign), claim.ToBytes()));

    /// <summary>Reads compressed batches of results, starting at a position.</summary>
    public Task<StoreEntries> ReadResultsAsync(long from, int maxCount) =>
        store.GetEntriesAsync(StoreKeys.Results(campaign, shard), from, maxCount);

    private static CommitSummary Commit(
        ShardRecord record, ShardEffects effects, long token, string silo, ResultBatch batch, List<CellResult> results)
    {
        var stored = new List<CellResult>();
        var repeated = 0;
        var confirmed = 0;
        var stale = 0;
        var conflicts = 0;
        foreach (var result in results)
        {
            var index = GetIndex(result);
            var before = record.GetHash(index);
            var author = record.Verification.GetAuthor(index);
            var hadFailed = record.Failed.Contains(index);
            var newAuthor = batch.PartitionHosts?.GetValueOrDefault(result.Cell) is { } hosts
                ? ResultAuthor.Create(silo, hosts)
                : silo;
            var outcome = record.Commit(token, index, ComputeHash(result), result.Error is not null, newAuthor);
            stored.AddRange(outcome == CommitOutcome.Stored ? [result] : []);
            repeated += outcome == CommitOutcome.Repeated ? 1 : 0;
            confirmed += outcome == CommitOutcome.Confirmed ? 1 : 0;
            stale += outcome == CommitOutcome.Stale ? 1 : 0;
            if (outcome is CommitOutcome.Conflict or CommitOutcome.Corrected)
            {
                effects.RecordConflict(result, newAuthor, author, before, ComputeHash(result));
                conflicts++;
            }

            if (outcome == CommitOutcome.Corrected)
            {
                effects.ReplaceResult(result, hadFailed);
            }
        }

        effects.StoreResults(record, stored, batch.PathTicks);
        if (confirmed + conflicts > 0)
        {
            effects.CloseIfComplete(record);
            effects.OpenIfIncomplete(record);
        }

        effects.AddToCounter(CounterNames.Confirmed, confirmed);
        effects.AddToCounter(CounterNames.Repeated, repeated);
        effects.AddToCounter(CounterNames.StaleCommits, stale + (token != 0 && stored.Count == 0 ? repeated : 0));
        return new CommitSummary(
            stored.Count, repeated, stale, conflicts, token == 0 || record.IsLive(token), record.IsComplete);
    }

    /// <summary>Revokes the leases that no worker is processing.</summary>
    private void Reclaim(
        ShardRecord record, ShardEffects effects, Func<ShardLease, LeaseHolderState> holderState,
        Func<ShardLease, int> currentCell, Func<string, bool> hasRecovered)
    {
        var lost = record.Leases.Where(l => holderState(l) is LeaseHolderState.Dead or LeaseHolderState.Idle).ToList();
        effects.AddToCounter(CounterNames.Lost, lost.Count);
        lost.ForEach(l => effects.Log($"lost: {l.Cells.Count} cells of {l.Silo} are free again"));
        Quarantine(record, effects, record.Reclaim(holderState, currentCell, hasRecovered),
            $"SILO_DEATH: {ShardRecord.MaxDeaths} silos died while computing this cell");
    }

    /// <summary>Completes cells with an error as their result.</summary>
    private void Quarantine(ShardRecord record, ShardEffects effects, IReadOnlyList<int> indices, string error)
    {
        var results = indices.Select(p => new CellResult(Shard.FirstCell(shard) + p, [], error)).ToList();
        results.ForEach(r => record.Quarantine(GetIndex(r), ComputeHash(r)));
        effects.StoreResults(record, results, 0);
    }

    private static int GetIndex(CellResult result) => (int)(result.Cell % Shard.Capacity);

    private static ulong ComputeHash(CellResult result) => PackedResults.ComputeHash(result.ToCanonicalBytes());

    /// <summary>Updates the record. After a conflict, the record is read again and the update is repeated.</summary>
    /// <param name="nowMs">The store's clock, or 0 to write nothing to the campaign's log.</param>
    /// <param name="change">Modifies the record, adds effects and returns the result.</param>
    /// <param name="ifRemoved">
    /// The result to return if the campaign was removed or the precondition no longer holds.
    /// </param>
    /// <param name="precondition">A precondition of the update, or null.</param>
    private async Task<T> UpdateAsync<T>(
        long nowMs, Func<ShardRecord, ShardEffects, T> change, T ifRemoved, StoreEffect.Require? precondition = null)
    {
        for (var tries = 0; tries < MaxTries; tries++)
        {
            var cached = _snapshot;
            var snapshot = cached ?? await RefreshAsync();
            if (!snapshot.IsAlive)
            {
                return ifRemoved;
            }

            var record = ToRecord(snapshot);
            var before = snapshot.Bytes ?? record.ToBytes();
            var effects = new ShardEffects(campaign, shard, nowMs);
            var disputed = record.Verification.Disputed;
            var outcome = change(record, effects);
            effects.RecordVerification(record.Verification, disputed);
            var after = record.ToBytes();
            if (effects.All.Count == 0 && after.AsSpan().SequenceEqual(before))
            {
                // No write will check the version, so a cached record must be compared with the store.
                if (cached is null
                    || (await RefreshAsync() is { IsAlive: true } current && current.Version == snapshot.Version))
                {
                    return outcome;
                }

                continue;
            }

            if (cached is { Bytes: { } bytes })
            {
                // A store that has lost its latest writes can reuse a version, so the content is compared too.
                effects.Require(Key, bytes);
            }

            if (precondition is not null)
            {
                effects.Require(precondition.Key, precondition.Value);
            }

            if (incarnation is not null)
            {
                effects.Require(StoreKeys.Incarnation(campaign), incarnation);
            }

            // The cache is cleared first, because it is stale if the write is rejected or its response is lost.
            _snapshot = null;
            if (await store.ApplyAsync(new StoreChange(Key, snapshot.Version, after, [.. effects.All])))
            {
                _snapshot = new Snapshot(after, snapshot.Version + 1, IsAlive: true);
                return outcome;
            }

            if (precondition is not null && !await HoldsAsync(precondition))
            {
                return ifRemoved;
            }
        }

        throw new StoreException($"shard {campaign}/{shard} was not updated because of constant concurrent changes");
    }

    private async Task<bool> HoldsAsync(StoreEffect.Require precondition)
    {
        var stored = (await store.ReadAsync(precondition.Key))[0].Value ?? [];
        return stored.AsSpan().SequenceEqual(precondition.Value);
    }

    private ShardRecord ToRecord(Snapshot snapshot) =>
        snapshot.Bytes is { } bytes ? ShardRecord.Read(bytes) : new ShardRecord(cells, cellsToVerify);

    private async Task<Snapshot> RefreshAsync()
    {
        string[] keys = incarnation is null ? [Key] : [Key, StoreKeys.Incarnation(campaign)];
        var read = await store.ReadAsync(keys);
        var isAlive = incarnation is null
            || (read[1].Value is { } stored && stored.AsSpan().SequenceEqual(incarnation));
        return _snapshot = new Snapshot(read[0].Value, read[0].Version, isAlive);
    }

    /// <summary>
    /// The record as it was last read or written. <c>IsAlive</c> is false if its campaign was removed.
    /// </summary>
    private sealed record Snapshot(byte[]? Bytes, long Version, bool IsAlive);
}
