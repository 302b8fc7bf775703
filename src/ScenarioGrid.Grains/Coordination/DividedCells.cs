using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The cells that workers have handed back. The coordinator joins each from ranges of its paths.</summary>
/// <remarks>
/// The ranges are stored, retried and verified like any case, so the cell itself is not verified again. It names the
/// silos of its unverified ranges as its author, and is therefore computed again if one of them proves faulty. Workers
/// hand back no more than <see cref="DivisionPolicy.AreJoinsAffordable"/> allows.
/// </remarks>
internal sealed class DividedCells(
    ResultLedger ledger, FencedWriter writer, ICaseQueue cases, CoordinatorServices services, WakeSignal wake)
{
    /// <summary>The memory within which more than <see cref="DivisionPolicy.MinJoinedCells"/> are joined at a time.
    /// </summary>
    private const long MaxBytes = 128 << 20;

    /// <summary>The multiple of an equal share of the workers that a cell plans for, since others end sooner.</summary>
    private const double ShareFactor = 2;

    private readonly Dictionary<long, Task<TaskOutcome>> _running = [];

    /// <summary>Returns true if the expensive cells of a sweep are divided.</summary>
    public static bool AreAllowed(long cells, int workers) => cells < workers;

    /// <summary>Returns the number of a sweep's cells that are joined at the same time. The others wait.</summary>
    /// <remarks>A join holds the values of all paths and a started scenario, as a worker does.</remarks>
    public static long CountJoins(CampaignRecord campaign) => Math.Min(
        campaign.Cells, Math.Max(DivisionPolicy.MinJoinedCells, MaxBytes / Math.Max(1, campaign.Size.WorkerBytes)));

    /// <summary>Returns the share of the workers for which each of several divided cells plans its ranges.</summary>
    public static double GetShare(long cells) => Math.Min(1, ShareFactor / cells);

    /// <summary>Starts the divided cells that lack a result, and records those that have ended.</summary>
    public async Task AdvanceAsync(CancellationToken stop)
    {
        foreach (var (cell, run) in _running.Where(entry => entry.Value.IsCompleted).ToList())
        {
            await ledger.OpenAsync([cell / Shard.Capacity]);
            _running.Remove(cell);
            Record(ledger[cell / Shard.Capacity], ShardRecord.GetIndex(cell), run);
        }

        // The shards decide, because the counters still include any results that the store has lost.
        if (ledger.Division.Cells.Count > 0)
        {
            ledger.ShardsWithWork.Where(shard => !shard.IsCase).ToList().ForEach(shard => Hold(shard, stop));
        }
    }

    /// <summary>Keeps the open divided cells of a shard from the workers, and starts as many as have room.</summary>
    private void Hold(OpenShard shard, CancellationToken stop)
    {
        // A duplicate of a cell can end while that cell waits, and may then need verification.
        shard.Divided.Indices.Where(shard.Record.Done.Contains).ToList().ForEach(shard.Divided.Remove);
        foreach (var index in shard.Record.Open.Indices.Where(i => ledger.Division.Cells.Contains(shard.GetCell(i))))
        {
            // The shard may have been closed and read again since the join began.
            shard.Divided.Add(index);
            var cell = shard.GetCell(index);
            if (_running.Count < CountJoins(writer.Campaign) && !_running.ContainsKey(cell))
            {
                _running[cell] = Start(cell, stop);
            }
        }
    }

    private Task<TaskOutcome> Start(long cell, CancellationToken stop)
    {
        var campaign = writer.Campaign;
        var run = services.Runtime.RunOutsideGrainAsync(
            () => services.Decisions!.JoinCellAsync(campaign, cell, cases, stop));
        _ = run.ContinueWith(
            _ => wake.Set(), stop, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        return run;
    }

    /// <summary>Records the end of a run. After an outage of the store, the cell stays open.</summary>
    private void Record(OpenShard shard, int index, Task<TaskOutcome> run)
    {
        shard.Divided.Remove(index);
        var error = run.Exception?.GetBaseException();
        var isOutage = error is StoreException or GridException { Code: GridErrorCode.StoreDown };
        if (isOutage || run.IsCanceled || shard.Record.Done.Contains(index))
        {
            return;
        }

        if (error is null)
        {
            var others = run.Result.Contributors?.Except([services.Silo.Name]);
            ledger.Commit(services.Silo.Name, run.Result with { Contributors = others?.ToArray() });
            ledger.Change(shard, record => record.Verification.Waive([index]));
            writer.Count(CounterNames.DividedCells);
        }
        else
        {
            var reason = (error as QuarantinedCaseException)?.Error
                ?? $"ENGINE: {error.GetType().Name}: {error.Message} ({services.Silo.Name})";
            ledger.Quarantine(shard, index, reason);
        }

        AssignmentTracker.DropFinishedTasks([shard]);
    }
}
