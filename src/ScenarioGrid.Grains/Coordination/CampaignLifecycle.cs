using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The phases of a campaign around its sweep: a retry, the audit with the decision, and completion.</summary>
/// <remarks>
/// The decision is deterministic and its cases are stored by key. A new coordinator therefore starts it from the
/// beginning, and computes only the cases that are missing.
/// </remarks>
internal sealed class CampaignLifecycle(
    ResultLedger ledger, FencedWriter writer, CoordinatorServices services, WakeSignal wake, CancellationToken stop)
    : ICaseQueue
{
    private const string AuditStep = "audit";

    private readonly ConcurrentQueue<CaseTask[]> _requested = new();
    private readonly List<(CaseTask Task, OpenShard Shard)> _awaited = [];
    private Task<AuditOutcome>? _audit;
    private int _auditedRevision;

    public string Step { get; set; } =
        writer.Campaign.State == CampaignState.Auditing ? AuditStep : TaskProgress.Sweep;

    private CampaignRecord Campaign => writer.Campaign;

    public void Enqueue(CaseTask[] cases)
    {
        _requested.Enqueue(cases);
        wake.Set();
    }

    /// <summary>Returns the state of the queue.</summary>
    /// <param name="running">The number of tasks that workers are computing.</param>
    /// <param name="pathTicks">The path-ticks that they have computed so far.</param>
    public TaskProgress GetProgress(int running = 0, long pathTicks = 0)
    {
        var others = ledger.ShardsWithWork.Sum(shard => shard.IsCase ? 1 : shard.Record.Unverified.Count);
        var cellPathTicks = Math.Max(1.0, Campaign.Size.PathTicks) * (1 + Campaign.Size.StressCases);
        return new TaskProgress(Math.Max(0, ledger.OpenCells + others - running), running, Step, services.Silo.Name)
        {
            UnfinishedPathTicks = pathTicks,
            PartialCells = Math.Min(pathTicks / cellPathTicks, Math.Min(running, ledger.OpenCells)),
        };
    }

    /// <summary>Reopens the failed tasks, and requests further verification of the disputed ones.</summary>
    public async Task BeginRetryAsync()
    {
        var failed = writer.GetCounter(CounterNames.Failed);

        void Reopen(OpenShard shard)
        {
            // A disputed task keeps its votes, so that only a third silo can settle it.
            var verification = shard.Record.Verification;
            verification.ReopenDisputes();
            var undisputed = shard.Record.Failed.Indices.Where(index => !verification.IsDisputed(index));
            shard.Record.Reopen([.. undisputed], ledger.IsVerified);
        }

        var shards = Enumerable.Range(0, Shard.CountShards(Campaign.Cells)).Select(shard => (long)shard);
        var cases = await writer.RetryAsync(new ShardReader(services.Store, Campaign).ListCasesAsync);
        await ledger.RewriteAsync(shards.Concat(cases), Reopen, GetProgress());
        writer.Update(Campaign with { IsRetrying = false });
        writer.Log($"{failed} failed configurations are computed again");
    }

    /// <summary>Makes tasks of the cases that the decision has asked for.</summary>
    public async Task OpenCasesAsync()
    {
        while (_requested.TryDequeue(out var cases))
        {
            await ledger.OpenAsync(cases.Select(task => task.Key));
            foreach (var task in cases)
            {
                _awaited.Add((task, await ledger.OpenCaseAsync(task)));
            }
        }
    }

    /// <summary>Hands results to the decision, and starts or ends the audit. All changes must be stored.</summary>
    public async Task AdvanceAsync()
    {
        _awaited.RemoveAll(entry => TryComplete(entry.Task, entry.Shard));
        if (_audit is { IsFaulted: true })
        {
            await HandleFailureAsync(_audit.Exception.GetBaseException());
            _audit = null;
        }
        else if (_audit is { IsCompleted: true } && ledger.IsComplete)
        {
            await FinishAuditAsync(await _audit);
            _audit = null;
            wake.Set();
        }
        else if (_audit is null && ledger.IsComplete)
        {
            Step = AuditStep;
            writer.Update(Campaign with { State = CampaignState.Auditing });
            await ledger.WriteAsync(GetProgress());
            _auditedRevision = ledger.Revision;
            var faultySilos = ledger.FaultySilos.ToHashSet();
            _audit = services.Runtime.RunOutsideGrainAsync(
                () => services.Audit.RunAsync(Campaign, faultySilos, this, stop));
            _ = _audit.ContinueWith(
                _ => wake.Set(), stop, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        }
    }

    private static bool TryComplete(CaseTask task, OpenShard shard)
    {
        if (shard.CaseResult is not { } result)
        {
            return false;
        }

        // A decision must not depend on faults of the cluster, so it cannot continue without this case.
        var isDisputed = result.Error?.StartsWith(SplitRun.Disagreement, StringComparison.Ordinal) == true;
        if (isDisputed || shard.Record.Quarantined.Count > 0)
        {
            task.Result.SetException(new InvalidOperationException($"{shard.Describe(0)}: {result.Error}"));
        }
        else
        {
            task.Result.SetResult(result);
        }

        return true;
    }

    /// <summary>Cancels the campaign, unless the audit could succeed when it is repeated.</summary>
    private async Task HandleFailureAsync(Exception error)
    {
        var mayHaveUsedWrongResults = ledger.Revision != _auditedRevision;
        if (mayHaveUsedWrongResults || error is StoreException or GridException { Code: GridErrorCode.StoreDown })
        {
            return;
        }

        // The failure may only mean that this coordinator was replaced, or that the campaign was removed.
        await ledger.WriteAsync(GetProgress());
        stop.ThrowIfCancellationRequested();
        var reason = error is GridException
            ? error.Message
            : $"the simulations after the sweep failed: {error.Message}; repeat them with scenariogrid retry";
        services.Log.LogError("campaign {Campaign} is cancelled: {Problem}", Campaign.Id, error.ToString());
        writer.Log($"cancelled: {reason}");
        await EndAsync(Campaign with { State = CampaignState.Cancelled, Reason = reason, HasFailedDecision = true });
    }

    private async Task FinishAuditAsync(AuditOutcome audit)
    {
        await ledger.RefreshFaultySilosAsync();
        if (ledger.Revision != _auditedRevision)
        {
            writer.Log("audit: a faulty silo was detected during the audit, so the audit is repeated");
            return;
        }

        writer.SetCounter(CounterNames.Done, audit.Done);
        writer.SetCounter(CounterNames.Failed, audit.Failed);
        if (audit.Invalid.Count > 0)
        {
            var cells = audit.Invalid.Values.Sum(invalid => invalid.Count);
            Step = TaskProgress.Sweep;
            writer.Count(CounterNames.Reopened, cells);
            writer.Log($"audit: {cells} configurations have no valid result and are computed again");
            await ledger.RewriteAsync(
                audit.Invalid.Keys,
                shard => shard.Record.Reopen(audit.Invalid[shard.Number].Indices, ledger.IsVerified),
                GetProgress());
            writer.Update(Campaign with { State = CampaignState.Running });
            return;
        }

        await (writer.GetCounter(CounterNames.Disputed) > 0 ? DropUnusedCasesAsync() : Task.CompletedTask);
        if (audit.Evidence is { } evidence)
        {
            writer.Add(new StoreEffect.Put(StoreKeys.Decision(Campaign.Id), evidence));
        }

        // After a dispute the cases are kept, so that a retry can settle it.
        var isUndisputed = writer.GetCounter(CounterNames.Disputed) == 0;
        if (isUndisputed)
        {
            writer.Add(await writer.RetryAsync(new ShardReader(services.Store, Campaign).PrepareDeletionOfCasesAsync));
        }

        writer.Log($"completed: {audit.Done} configurations, {audit.Failed} failed, sha256 {audit.Hash}");
        await EndAsync(Campaign with
        {
            State = CampaignState.Completed,
            ResultHash = audit.Hash,
            FaultySilosAtDecision = isUndisputed ? ledger.FaultySilos.Count : null,
            AuditedStatus = audit.Assessment.Status,
            Passing = audit.HasLimits ? audit.Assessment.Counts.Passing : null,
            Undecided = audit.HasLimits ? audit.Assessment.Counts.Undecided : null,
        });
        services.Log.LogInformation(
            "campaign {Campaign} is completed: {Cells} configurations, sha256 {Hash}",
            Campaign.Id, audit.Done, audit.Hash);
    }

    /// <summary>Ends the disputes over cases that the corrected decision did not ask for.</summary>
    private async Task DropUnusedCasesAsync()
    {
        void Drop(OpenShard shard) => shard.Record.Reopen(
            shard.Case is null || shard.Record.Verification.DependsOn(ledger.FaultySilos, 0) ? [0] : [],
            ledger.IsVerified);

        var cases = await writer.RetryAsync(new ShardReader(services.Store, Campaign).ListCasesAsync);
        await ledger.RewriteAsync(cases, Drop, GetProgress());
    }

    private async Task EndAsync(CampaignRecord ended)
    {
        writer.Add(new StoreEffect.Exclude(StoreKeys.Active, ended.Id));
        writer.Update(ended with { EndedMs = await writer.RetryAsync(services.Store.GetTimeAsync) });
        await ledger.WriteAsync(GetProgress());
    }
}
