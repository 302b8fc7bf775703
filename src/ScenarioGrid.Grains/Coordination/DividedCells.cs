using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The cells that workers have handed back. The coordinator joins each from ranges of its paths.</summary>
/// <remarks>
/// The ranges are stored, retried and verified like any case, so the cell itself is not verified again. It names the
/// silos of its unverified ranges as its author, and is therefore computed again if one of them proves faulty.
/// </remarks>
internal sealed class DividedCells(
    ResultLedger ledger, FencedWriter writer, ICaseQueue cases, CoordinatorServices services, WakeSignal wake)
{
    /// <summary>The number of cells above which none is divided, because the coordinator evaluates them all.</summary>
    private const int MaxCells = 128;

    /// <summary>The multiple of an equal share of the workers that a cell plans for, since others end sooner.</summary>
    private const double ShareFactor = 2;

    private readonly Dictionary<long, Task<TaskOutcome>> _running = [];

    /// <summary>Returns true if the expensive cells of a sweep are divided.</summary>
    public static bool AreAllowed(long cells, int workers) => cells < workers && cells <= MaxCells;

    /// <summary>Returns the share of the workers for which each divided cell of a sweep plans its ranges.</summary>
    public static double GetShare(long cells) => Math.Min(1, ShareFactor / cells);

    /// <summary>Starts the divided cells that lack a result, and records those that have ended.</summary>
    public async Task AdvanceAsync(CancellationToken stop)
    {
        // The shards decide, because the counters still include any results that the store has lost.
        if (ledger.HasAllCells && _running.Count == 0)
        {
            return;
        }

        foreach (var cell in ledger.Division.Cells)
        {
            await ledger.OpenAsync([cell / Shard.Capacity]);
            var shard = ledger[cell / Shard.Capacity];
            var index = ShardRecord.GetIndex(cell);
            if (_running.TryGetValue(cell, out var run) && run.IsCompleted)
            {
                _running.Remove(cell);
                shard.Divided.Remove(index);
                Record(shard, index, run);
            }

            if (!shard.Record.Done.Contains(index))
            {
                // The shard may have been closed and read again since the join began.
                shard.Divided.Add(index);
                _running[cell] = _running.GetValueOrDefault(cell) ?? Start(cell, stop);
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
