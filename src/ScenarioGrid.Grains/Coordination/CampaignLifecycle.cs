using Microsoft.Extensions.Logging;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The phases of a campaign around its sweep: a retry, the audit with the decision, and completion.</summary>
/// <remarks>
/// The decision is deterministic and its cases are stored by key. A new coordinator therefore starts it from the
/// beginning, and computes only the cases that are missing. A search has no sweep, and takes the place of the audit.
/// </remarks>
internal sealed class CampaignLifecycle(
    ResultLedger ledger, FencedWriter writer, CaseQueue cases, CoordinatorServices services, WakeSignal wake,
    CancellationToken stop)
{
    private const string AuditStep = "audit";

    private readonly SearchJournal _journal = new(writer, wake);

    /// <summary>The running audit or search. Its result is the action that records its outcome.</summary>
    private Task<Func<Task>>? _audit;
    private int _auditedRevision;

    private CampaignRecord Campaign => writer.Campaign;

    /// <summary>Returns the state of the queue.</summary>
    /// <param name="running">The number of tasks that workers are computing.</param>
    /// <param name="pathTicks">The path-ticks that they have computed so far.</param>
    public TaskProgress GetProgress(int running = 0, long pathTicks = 0)
    {
        var others = ledger.ShardsWithWork.Sum(shard => shard.IsCase ? 1 : shard.Record.Unverified.Count);
        var cellPathTicks = Math.Max(1.0, Campaign.Size.PathTicks) * (1 + Campaign.Size.StressCases);
        var partialCells = Math.Min(pathTicks / cellPathTicks, running);
        if (ledger.Division.Cells.Count > 0)
        {
            var swept = pathTicks + writer.GetCounter(CounterNames.PathTicksPrefix + TaskProgress.Sweep);
            partialCells = Math.Max(0, swept / cellPathTicks - (Campaign.Cells - ledger.OpenCells));
        }

        var isAuditDue = cases.Step == TaskProgress.Sweep && Campaign.State == CampaignState.Auditing;
        var step = isAuditDue ? AuditStep : cases.Step;
        var outlook = cases.GetOutlook();
        return new TaskProgress(Math.Max(0, ledger.OpenCells + others - running), running, step, services.Silo.Name)
        {
            StepsLeft = outlook?.Steps,
            SecondsLeft = outlook?.SecondsLeft,
            UnfinishedPathTicks = pathTicks,
            PartialCells = Math.Min(partialCells, ledger.OpenCells),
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
        var stored = await writer.RetryAsync(new ShardReader(services.Store, Campaign).ListCasesAsync);
        await ledger.RewriteAsync(shards.Concat(stored), Reopen, GetProgress());
        writer.Update(Campaign with { IsRetrying = false });
        writer.Log($"{failed} failed configurations are computed again");
    }

    /// <summary>Starts or ends the audit. All changes must be stored.</summary>
    /// <remarks>The audit starts before the cells are verified, and is repeated if one of them proves wrong.</remarks>
    public async Task AdvanceAsync()
    {
        await _journal.FlushAsync(() => ledger.WriteAsync(GetProgress()));

        // The cause of a failure may be a wrong cell, which its replica will reveal.
        static bool BelongsToSweep(OpenShard shard) => !shard.IsCase || shard.IsRangeOfCell;
        if (_audit is { IsFaulted: true } && !ledger.ShardsWithWork.Any(BelongsToSweep))
        {
            await HandleFailureAsync(_audit.Exception.GetBaseException());
            _audit = null;
        }
        else if (_audit is { IsCompleted: true, IsFaulted: false } && ledger.IsComplete)
        {
            await FinishAsync(await _audit);
            _audit = null;
            wake.Set();
        }
        else if (_audit is null && ledger.HasAllCells)
        {
            cases.Step = Campaign.IsSearch ? SearchHost.Step : AuditStep;
            writer.Update(Campaign with { State = CampaignState.Auditing });
            await ledger.WriteAsync(GetProgress());
            _auditedRevision = ledger.Revision;
            var faultySilos = ledger.FaultySilos.ToHashSet();
            var campaign = Campaign;
            _audit = services.Runtime.RunOutsideGrainAsync(
                () => campaign.IsSearch ? SearchAsync(campaign) : AuditAsync(campaign, faultySilos));
            _ = _audit.ContinueWith(
                _ => wake.Set(), stop, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        }
    }

    private async Task<Func<Task>> AuditAsync(CampaignRecord campaign, IReadOnlySet<string> faultySilos)
    {
        var outcome = await services.Audit.RunAsync(campaign, faultySilos, cases, stop);
        return () => FinishAuditAsync(outcome);
    }

    private async Task<Func<Task>> SearchAsync(CampaignRecord campaign)
    {
        var outcome = await services.Searches!.RunAsync(campaign, cases, _journal, stop);
        return () => FinishSearchAsync(outcome);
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
        var work = Campaign.IsSearch ? "of the search" : "after the sweep";
        var reason = error is GridException or SearchException
            ? error.Message
            : $"the simulations {work} failed: {error.Message}; repeat them with scenariogrid retry";
        services.Log.LogError("campaign {Campaign} is cancelled: {Problem}", Campaign.Id, error.ToString());
        writer.Log($"cancelled: {reason}");
        await EndAsync(Campaign with { State = CampaignState.Cancelled, Reason = reason, HasFailedDecision = true });
    }

    private async Task FinishAsync(Func<Task> recordOutcome)
    {
        await ledger.RefreshFaultySilosAsync();
        if (ledger.Revision != _auditedRevision)
        {
            writer.Log("audit: a faulty silo was detected during the audit, so the audit is repeated");
            return;
        }

        await recordOutcome();
    }

    /// <exception cref="CoordinatorReplacedException">The search has become an ordinary campaign.</exception>
    private async Task FinishSearchAsync(SearchOutcome outcome)
    {
        var isUndisputed = await ReleaseCasesAsync();
        if (isUndisputed && outcome is FoundSweep found)
        {
            await SearchSuccessor.WriteAsync(found, writer, services);
            throw new CoordinatorReplacedException();
        }

        var ended = Campaign with { State = CampaignState.Completed };
        if (outcome is StressOutcome test)
        {
            writer.Add(new StoreEffect.Put(StoreKeys.Decision(Campaign.Id), test.Report));
            ended = ended with { ResultHash = RunFolder.ComputeInputHash(test.Report), AuditedReason = test.Reason };
        }

        writer.Log(isUndisputed ? $"completed: sha256 {ended.ResultHash}" : "completed without a result: DISPUTED");
        await EndAsync(ended);
    }

    private async Task FinishAuditAsync(AuditOutcome audit)
    {
        writer.SetCounter(CounterNames.Done, audit.Done);
        writer.SetCounter(CounterNames.Failed, audit.Failed);
        if (audit.Invalid.Count > 0)
        {
            var cells = audit.Invalid.Values.Sum(invalid => invalid.Count);
            cases.Step = TaskProgress.Sweep;
            writer.Count(CounterNames.Reopened, cells);
            writer.Log($"audit: {cells} configurations have no valid result and are computed again");
            await ledger.RewriteAsync(
                audit.Invalid.Keys,
                shard => shard.Record.Reopen(audit.Invalid[shard.Number].Indices, ledger.IsVerified),
                GetProgress());
            writer.Update(Campaign with { State = CampaignState.Running });
            return;
        }

        var isUndisputed = await ReleaseCasesAsync();
        if (audit.Evidence is { } evidence)
        {
            writer.Add(new StoreEffect.Put(StoreKeys.Decision(Campaign.Id), evidence));
            writer.Add(new StoreEffect.Put(StoreKeys.Map(Campaign.Id), audit.Map ?? []));
            writer.Add([.. audit.Record]);
        }

        writer.Log($"completed: {audit.Done} configurations, {audit.Failed} failed, sha256 {audit.Hash}");
        await EndAsync(Campaign with
        {
            State = CampaignState.Completed,
            ResultHash = audit.Hash,
            FaultySilosAtDecision = isUndisputed ? ledger.FaultySilos.Count : null,
            AuditedReason = audit.Assessment.Reason,
            Passing = audit.HasLimits ? audit.Assessment.Counts.Passing : null,
            Open = audit.HasLimits ? audit.Assessment.Counts.Open : null,
        });
        services.Log.LogInformation(
            "campaign {Campaign} is completed: {Cells} configurations, sha256 {Hash}",
            Campaign.Id, audit.Done, audit.Hash);
    }

    /// <summary>Deletes the cases with the next write and returns true, unless a retry must settle a dispute.</summary>
    private async Task<bool> ReleaseCasesAsync()
    {
        await (writer.GetCounter(CounterNames.Disputed) > 0 ? DropUnusedCasesAsync() : Task.CompletedTask);
        if (writer.GetCounter(CounterNames.Disputed) > 0)
        {
            return false;
        }

        writer.Add(await writer.RetryAsync(new ShardReader(services.Store, Campaign).PrepareDeletionOfCasesAsync));
        writer.SetCounter(CounterNames.ValueBytes, 0);
        return true;
    }

    /// <summary>Ends the disputes over cases that the corrected decision did not ask for.</summary>
    private async Task DropUnusedCasesAsync()
    {
        void Drop(OpenShard shard) => shard.Record.Reopen(
            shard.Case is not { Guess: null } || shard.Record.Verification.DependsOn(ledger.FaultySilos, 0) ? [0] : [],
            ledger.IsVerified);

        var stored = await writer.RetryAsync(new ShardReader(services.Store, Campaign).ListCasesAsync);
        await ledger.RewriteAsync(stored, Drop, GetProgress());
    }

    private async Task EndAsync(CampaignRecord ended)
    {
        writer.Add(new StoreEffect.Exclude(StoreKeys.Active, ended.Id));
        writer.Update(ended with { EndedMs = await writer.RetryAsync(services.Store.GetTimeAsync) });
        await ledger.WriteAsync(GetProgress());
    }
}
