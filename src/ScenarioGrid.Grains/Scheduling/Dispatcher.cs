using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>
/// The scheduler that chooses a campaign, a shard and cells for each worker of one silo. It communicates only with the
/// job store, so no other silo can block it.
/// </summary>
internal sealed class Dispatcher(
    IJobStore store, CampaignRepository campaigns, PlanCache plans, ClusterView cluster, HeartbeatService heartbeat,
    SiloFence fence, WorkSignal signal, TimeProvider time, ILogger<Dispatcher> log, IDecisionService? decisions = null)
{
    private const int MaxStealAttempts = 16;

    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Interval at which the cluster's workers are counted. With more workers, the last leases of a campaign are
    /// smaller.
    /// </summary>
    private static readonly TimeSpan WorkerCountInterval = TimeSpan.FromSeconds(10);

    private readonly CompletionAudit _audit = new(campaigns, store, plans.CreateAssessorAsync, decisions);
    private readonly FairShare _fairShare = new();
    private readonly Dictionary<string, CampaignWork> _known = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();
    private IReadOnlyList<CampaignWork> _active = [];
    private Task _refresh = Task.CompletedTask;
    private long _refreshedAt = long.MinValue;
    private int _changes;
    private int _changesSeen;

    /// <summary>
    /// Invalidates the cached campaign list and wakes the workers, because a campaign has started or ended.
    /// </summary>
    public void NotifyChanged()
    {
        Interlocked.Increment(ref _changes);
        signal.Set();
    }

    /// <summary>
    /// Returns true if a campaign is no longer running according to the cached list. The list is refreshed in the
    /// background, so that an unresponsive store does not block computation.
    /// </summary>
    public bool HasEnded(string campaign)
    {
        _ = RefreshInBackgroundAsync();
        return !_active.Any(w => w.Record.Id == campaign && w.Record.State is CampaignState.Running);
    }

    /// <summary>The cached number of active campaigns and of their cells without a result.</summary>
    public (int Campaigns, long Cells) Backlog => (_active.Count, _active.Sum(w => w.Record.Cells - w.Done));

    /// <summary>Leases cells for a worker, or returns null if no work is available.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<WorkItem?> AcquireWorkAsync(int slot)
    {
        if (fence.IsFenced || heartbeat.IsDraining)
        {
            return null;
        }

        await RefreshAsync();
        IReadOnlyList<CampaignRecord> order;
        lock (_fairShare)
        {
            order = _fairShare.Order([.. _active.Select(w => w.Record)]);
        }

        foreach (var record in order)
        {
            try
            {
                if (_active.FirstOrDefault(w => w.Record.Id == record.Id) is { } work
                    && await TryCampaignAsync(work, slot) is { } taken)
                {
                    return taken;
                }
            }
            catch (Exception e) when (e is not StoreException)
            {
                // An error in one campaign must not prevent work on the others.
                log.LogError(e, "failed to lease cells of campaign {Campaign}", record.Id);
            }
        }

        return null;
    }

    /// <summary>Audits a campaign if all its shards are complete.</summary>
    /// <param name="work">The campaign, or null.</param>
    public async Task AuditIfCompleteAsync(CampaignWork? work)
    {
        // A campaign under audit has had all its shards started, even if this silo joined too late to see that. This
        // allows the silo to take over from an auditor that has died.
        var isStarted = work is not null && (work.AllShardsStarted || work.Record.State == CampaignState.Auditing);
        if (work is null || !isStarted || work.IsBeingAudited || fence.IsFenced)
        {
            return;
        }

        work.IsBeingAudited = true;
        try
        {
            work.UpdateCounters(await campaigns.GetCountersAsync(work.Record.Id));
            if (work.Record.State == CampaignState.Running
                && (await store.GetMembersAsync(StoreKeys.OpenShards(work.Record.Id))).Length > 0)
            {
                return;
            }

            Interlocked.Increment(ref _changes);
            var silos = (await cluster.GetAsync(ClusterView.RefreshAge)).Silos;
            bool IsDead(string silo) => heartbeat.IsConnectionStable && silos.IsDeadOrRemoved(silo);
            if (await _audit.RunAsync(work.Record, heartbeat.Silo, IsDead) is { } audited)
            {
                log.LogInformation("campaign {Campaign} is {State}: {Done} of {Cells} cells, sha256 {Hash}",
                    audited.Id, audited.State, work.Done, audited.Cells, audited.ResultHash);
                work.Record = audited;
            }
        }
        finally
        {
            work.IsBeingAudited = false;
        }
    }

    private async Task<WorkItem?> TryCampaignAsync(CampaignWork work, int slot)
    {
        if (work.Record.State == CampaignState.Running && time.GetTimestamp() >= work.NextRequestAt)
        {
            WorkItem? taken = null;
            try
            {
                taken = await FindWorkAsync(work, slot);
            }
            finally
            {
                work.RecordRequest(taken is not null, time);
            }

            if (taken is not null)
            {
                return taken;
            }
        }

        await AuditIfCompleteAsync(work);
        return null;
    }

    private async Task<WorkItem?> FindWorkAsync(CampaignWork work, int slot)
    {
        var size = work.Record.Size;
        if (size.WorkerBytes > heartbeat.WorkerBytes
            && cluster.FindCapableSilos(work.Record, await cluster.GetAsync(ClusterView.RefreshAge)) is not [])
        {
            // A silo with more memory will take these cells. If there is none, they are attempted here so that they end
            // with an error instead of waiting forever.
            return null;
        }

        var maxCells = work.ComputeLeaseSize(size.PathTicks, size.SlicePathTicks,
            Math.Max(1, (await cluster.GetAsync(WorkerCountInterval)).Silos.Workers));
        var request = new LeaseRequest(heartbeat.Silo, slot, maxCells);
        var current = work.CurrentShard;
        if (current is not null && await TryLeaseAsync(work, current, request, null) is { } leased)
        {
            return leased;
        }

        work.MarkExhausted(current);
        while (!work.AllShardsStarted)
        {
            var id = work.Record.Id;
            var stillExists = new StoreEffect.Require(StoreKeys.Incarnation(id), work.Record.GetIncarnation());
            var number = await store.TakeNextAsync(
                StoreKeys.Cursor(id), Shard.CountShards(work.Record.Cells), StoreKeys.OpenShards(id), stillExists);
            work.AllShardsStarted = number < 0;
            if (number >= 0 && await TryLeaseAsync(work, work.OpenShard((int)number), request, null) is { } fresh)
            {
                work.CurrentShard = fresh.Shard;
                return fresh;
            }
        }

        return await StealAsync(work, request);
    }

    /// <summary>
    /// Leases cells from shards that other workers have started: free cells, and cells held by dead or slow workers.
    /// </summary>
    private async Task<WorkItem?> StealAsync(CampaignWork work, LeaseRequest request)
    {
        var view = await cluster.GetAsync(ClusterView.RefreshAge);
        request = request with { OtherSilos = cluster.FindCapableSilos(work.Record, view) };
        var open = await store.GetMembersAsync(StoreKeys.OpenShards(work.Record.Id));

        // Workers start at different shards so that they do not all contend for the first one.
        var first = open.Length == 0 ? 0 : work.NextStealIndex(open.Length);
        for (var i = 0; i < Math.Min(open.Length, MaxStealAttempts); i++)
        {
            var number = int.Parse(open[(first + i) % open.Length], null);
            if (number >= Shard.CountShards(work.Record.Cells))
            {
                // The campaign was removed, and the open shards are those of a larger one that now has its id.
                return null;
            }

            var shard = work.OpenShard(number);
            var taken = await TryLeaseAsync(work, shard, request, lease => cluster.IsReliable(view)
                ? view.Silos.GetHolderState(lease, work.Record.Id, shard.Number,
                    work.EstimateDeadlineMs(view.Silos.CountStartedCells(lease, work.Record.Id, shard.Number)))
                : LeaseHolderState.Alive);
            if (taken is not null)
            {
                return taken;
            }
        }

        return null;
    }

    private async Task<WorkItem?> TryLeaseAsync(
        CampaignWork work, ShardRepository shard, LeaseRequest request, Func<ShardLease, LeaseHolderState>? holderState)
    {
        var silos = cluster.Last.Silos;
        var lease = await shard.AcquireLeaseAsync(
            request,
            heartbeat.StoreNowMs,
            holderState,
            currentCell: held => silos.GetCurrentCell(held, work.Record.Id, shard.Number),
            hasRecovered: silo => !silos.IsDead(silo),
            work.IsVerificationOverdue(time));
        if (lease is null)
        {
            return null;
        }

        GridMeter.Leases.Add(1);
        GridMeter.Hedges.Add(lease.IsHedge ? 1 : 0);
        lock (_fairShare)
        {
            _fairShare.Charge(work.Record, (double)lease.Cells.Length * work.Record.Size.PathTicks);
        }

        return new WorkItem(lease, shard, work);
    }

    /// <summary>
    /// Refreshes the list of active campaigns if it is stale. Concurrent callers share one request and its result or
    /// failure.
    /// </summary>
    private async Task RefreshAsync()
    {
        do
        {
            Task refresh;
            lock (_lock)
            {
                if (_refresh.IsCompleted && IsStale())
                {
                    _refresh = RefreshNowAsync();
                }

                refresh = _refresh;
            }

            await refresh;
        }
        while (HasChanged);
    }

    private async Task RefreshInBackgroundAsync()
    {
        try
        {
            await RefreshAsync();
        }
        catch (StoreException)
        {
            // The cached list stays in use.
        }
    }

    private async Task RefreshNowAsync()
    {
        Volatile.Write(ref _changesSeen, Volatile.Read(ref _changes));
        try
        {
            var records = (await campaigns.ListAsync(isActive: true)).Where(r => r.Engine == heartbeat.Engine).ToList();
            UpdateCache(records, await Task.WhenAll(records.Select(r => campaigns.GetCountersAsync(r.Id))));
        }
        finally
        {
            // The interval starts when the request ends, so that an unresponsive store is not queried continuously.
            Volatile.Write(ref _refreshedAt, time.GetTimestamp());
        }
    }

    private void UpdateCache(List<CampaignRecord> records, Dictionary<string, long>[] counts)
    {
        foreach (var ended in _known.Keys.Except(records.Select(r => r.Id)).ToList())
        {
            _known.Remove(ended);
        }

        plans.Retain(records);

        for (var i = 0; i < records.Count; i++)
        {
            if (!_known.TryGetValue(records[i].Id, out var work) || !work.Record.IsSameIncarnation(records[i]))
            {
                work = new CampaignWork(records[i], store);
                _known[records[i].Id] = work;
            }

            work.Record = records[i];
            work.UpdateCounters(counts[i]);
        }

        _active = [.. records.Select(r => _known[r.Id])];
    }

    private bool HasChanged => Volatile.Read(ref _changes) != Volatile.Read(ref _changesSeen);

    private bool IsStale()
    {
        if (HasChanged)
        {
            return true;
        }

        var refreshedAt = Volatile.Read(ref _refreshedAt);
        return refreshedAt == long.MinValue || time.GetElapsedTime(refreshedAt) > RefreshInterval;
    }
}
