using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>
/// One worker. It leases cells, runs them on its scenario grain one time slice at a time, and stores the results.
/// </summary>
/// <param name="slot">The worker's slot number.</param>
/// <param name="dispatcher">The source of leases.</param>
/// <param name="heartbeat">The heartbeat service, to which the worker reports its activity.</param>
/// <param name="fence">The silo's fence. A fenced silo stores no results.</param>
/// <param name="scenarios">Returns the scenario grain for a key.</param>
/// <param name="signal">The signal that wakes the worker when a campaign is submitted.</param>
/// <param name="time">The clock.</param>
/// <param name="log">The silo's log.</param>
internal sealed class WorkerSlot(
    int slot, Dispatcher dispatcher, HeartbeatService heartbeat, SiloFence fence,
    Func<string, IScenarioGrain> scenarios, WorkSignal signal, TimeProvider time, ILogger log)
{
    /// <summary>
    /// Maximum time that a worker may spend finishing its current cell after the silo is asked to drain.
    /// </summary>
    public static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan IdleWait = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);

    private readonly string _worker = $"{heartbeat.Silo}#{slot}";
    private readonly Dictionary<string, (string Campaign, IScenarioGrain Grain)> _scenarios = [];

    /// <summary>
    /// Works until the silo drains. The current cell then has at most <see cref="DrainTimeout"/> to finish.
    /// </summary>
    /// <param name="drain">Asks the worker to stop.</param>
    public async Task RunAsync(CancellationToken drain)
    {
        using var abort = new CancellationTokenSource();
        await using var timer = time.CreateTimer(
            _ => abort.Cancel(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        await using var drainRegistration = drain.Register(() => timer.Change(DrainTimeout, Timeout.InfiniteTimeSpan));
        while (!drain.IsCancellationRequested)
        {
            try
            {
                await EndScenariosAsync();
                if (await dispatcher.AcquireWorkAsync(slot) is { } work)
                {
                    await ExecuteAsync(work, drain, abort.Token);
                    continue;
                }
            }
            catch (StoreException e)
            {
                GridMeter.StoreFailures.Add(1);
                log.LogDebug("worker {Worker}: {Problem}", _worker, e.Message);
            }
            catch (OperationCanceledException) when (abort.IsCancellationRequested)
            {
                log.LogWarning("worker {Worker} stopped with results that could not be stored", _worker);
            }
            catch (Exception e)
            {
                // The worker must survive any error, or the silo would stop making progress.
                log.LogError(e, "worker {Worker} failed to get work", _worker);
            }

            await signal.WaitAsync(IdleWait, time, drain);
        }
    }

    /// <summary>Releases the scenario grains of campaigns that have ended.</summary>
    private async Task EndScenariosAsync()
    {
        foreach (var (key, (campaign, grain)) in _scenarios.ToList())
        {
            if (dispatcher.HasEnded(campaign))
            {
                _scenarios.Remove(key);
                await grain.End();
            }
        }
    }

    private async Task ExecuteAsync(WorkItem work, CancellationToken drain, CancellationToken abort)
    {
        var active = new ActiveLease(work, new PendingResults(work, time));
        ReportActivity(work.Lease, active.Cell);
        try
        {
            await ExecuteAsync(active, drain, abort);
        }
        catch (Exception e) when (e is not StoreException)
        {
            // The finished cells are stored even though the current cell failed or was aborted.
            var isAborted = abort.IsCancellationRequested;
            if (!await StoreAsync(work, active.Pending, mustStore: !isAborted, abort))
            {
                return;
            }

            if (e is GridException { Code: GridErrorCode.StoreDown })
            {
                GridMeter.StoreFailures.Add(1);
                log.LogWarning("STORE_DOWN: worker {Worker} pauses its work on {Campaign}: {Problem}",
                    _worker, work.Lease.Campaign, e.Message);
                work.Campaign.BackOff(isStoreDown: true, time);
                await EndAsync(work, isDone: false);
                return;
            }

            await (isAborted ? EndAsync(work, isDone: false) : FailAsync(work, e, active.Cell));
        }
        finally
        {
            heartbeat.ReportActivity(slot, HeartbeatService.WorkerActivity.Idle);
        }
    }

    private async Task ExecuteAsync(ActiveLease active, CancellationToken drain, CancellationToken abort)
    {
        var work = active.Work;
        var pending = active.Pending;
        var lease = work.Lease;
        var key = FormattableString.Invariant(
            $"{lease.Campaign}/{_worker}/{work.Campaign.Record.SubmittedMs:x}.{lease.Attempt}");
        var scenario = scenarios(key);
        _scenarios[key] = (lease.Campaign, scenario);
        await scenario.Begin(lease);
        while (true)
        {
            var report = await scenario.Advance(abort);
            pending.Add(report);
            active.Update(report);
            heartbeat.ReportProgress(pending.LastCells.Count, report.Finished.PathTicks);
            ReportActivity(lease, active.Cell);
            var mustEnd = report.IsDone || fence.IsFenced || dispatcher.HasEnded(lease.Campaign)
                || (drain.IsCancellationRequested && pending.LastCells.Count > 0);
            if ((mustEnd || pending.IsDue) && !await StoreAsync(work, pending, mustEnd, abort) && !report.IsDone)
            {
                return;
            }

            if (mustEnd)
            {
                await EndAsync(work, report.IsDone);
                return;
            }
        }
    }

    private async Task EndAsync(WorkItem work, bool isDone)
    {
        if (isDone)
        {
            await FinishAsync(work);
        }
        else
        {
            await work.Shard.ReleaseAsync(work.Lease.Token);
        }
    }

    /// <summary>
    /// Stores the buffered results. If the lease is ending, this retries until the store is available.
    /// </summary>
    /// <returns>False if the worker no longer holds the lease.</returns>
    private async Task<bool> StoreAsync(WorkItem work, PendingResults pending, bool mustStore, CancellationToken abort)
    {
        while (pending.Count > 0 && !fence.IsFenced)
        {
            try
            {
                var summary = await work.Shard.CommitAsync(
                    work.Lease.Token, pending.Batch, heartbeat.StoreNowMs, heartbeat.Silo);
                RecordMetrics(work, pending, summary);
                pending.Clear();
                return summary.IsLive;
            }
            catch (StoreException e)
            {
                GridMeter.StoreFailures.Add(1);
                log.LogDebug("worker {Worker}: {Problem}", _worker, e.Message);
                if (!mustStore)
                {
                    pending.Postpone();
                    return true;
                }

                // Waiting for the store counts as progress, so that health checks do not report the worker as stuck.
                heartbeat.ReportProgress(0, 0);
                await Task.Delay(RetryDelay, time, abort);
            }
        }

        return !fence.IsFenced;
    }

    private void RecordMetrics(WorkItem work, PendingResults pending, CommitSummary summary)
    {
        GridMeter.Cells.Add(summary.Stored);
        GridMeter.PathTicks.Add(pending.Batch.PathTicks);
        GridMeter.Reexecutions.Add(summary.Repeated);
        GridMeter.StaleCommits.Add(summary.Stale);
        GridMeter.Conflicts.Add(summary.Conflicts);
        GridMeter.Quarantined.Add(pending.Failed);
        if (summary.Stale > 0)
        {
            log.LogWarning(
                "worker {Worker}: {Cells} results of {Campaign} shard {Shard} were rejected: token {Token} is stale",
                _worker, summary.Stale, work.Lease.Campaign, work.Lease.Shard, work.Lease.Token);
        }

        if (summary.Conflicts > 0)
        {
            log.LogCritical("NONDETERMINISM: {Cells} results of {Campaign} shard {Shard} differ from stored ones; both "
                + "are kept", summary.Conflicts, work.Lease.Campaign, work.Lease.Shard);
        }
    }

    private async Task FailAsync(WorkItem work, Exception e, long cell)
    {
        var blamed = e is GridException { Cell: >= 0 } known ? known.Cell : cell;
        log.LogWarning(
            "worker {Worker}: {Campaign} cell {Cell}: {Problem}", _worker, work.Lease.Campaign, blamed, e.Message);
        work.Campaign.BackOff(isStoreDown: false, time);
        var error = e is GridException ? e.Message : $"{e.GetType().Name}: {e.Message}";
        var message = $"ENGINE: {error} ({heartbeat.Silo})";
        if (await work.Shard.FailAsync(work.Lease.Token, blamed, message, heartbeat.StoreNowMs))
        {
            GridMeter.Quarantined.Add(1);
            log.LogError("cell {Cell} of {Campaign} is quarantined: {Problem}", blamed, work.Lease.Campaign, e.Message);
            await FinishAsync(work);
        }
    }

    /// <summary>
    /// Audits the campaign if this was its last cell. The worker reports itself as idle first, so that a long audit is
    /// not mistaken for a stuck cell.
    /// </summary>
    private Task FinishAsync(WorkItem work)
    {
        heartbeat.ReportActivity(slot, HeartbeatService.WorkerActivity.Idle);
        return dispatcher.AuditIfCompleteAsync(work.Campaign);
    }

    private void ReportActivity(Lease lease, long cell) =>
        heartbeat.ReportActivity(
            slot, new HeartbeatService.WorkerActivity(lease.Campaign, lease.Shard, lease.Token, cell));

    /// <summary>The progress of the lease that the worker is processing.</summary>
    private sealed class ActiveLease(WorkItem work, PendingResults pending)
    {
        private readonly SortedSet<long> _open = new(work.Lease.Cells);

        public WorkItem Work => work;

        public PendingResults Pending => pending;

        /// <summary>The cell that is believed to be in progress, or -1 if there is none.</summary>
        public long Cell { get; private set; } = work.Lease.Cells[0];

        public void Update(WorkReport report)
        {
            _open.ExceptWith(pending.LastCells);
            var nextOpen = _open.Count > 0 ? _open.Min : -1;
            Cell = report.Cell >= 0 ? report.Cell : nextOpen;
        }
    }
}
