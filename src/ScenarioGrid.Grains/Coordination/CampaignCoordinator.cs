using Microsoft.Extensions.Logging;
using Orleans.Core;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The reason why a coordinator has stopped.</summary>
internal enum CoordinatorExit
{
    /// <summary>Its state is out of date, or it was asked to stop. Another coordinator must continue.</summary>
    Replaced,

    /// <summary>The campaign is completed, cancelled or removed.</summary>
    CampaignEnded,

    /// <summary>Its silo has another engine, is fenced or is faulty.</summary>
    UnsuitableHost,

    /// <summary>Its silo is far slower than another, and would delay every response and the decision.</summary>
    SlowHost,
}

/// <summary>The scheduler of one campaign, which <see cref="CampaignGrain"/> hosts.</summary>
/// <remarks>
/// Calls only join a queue. One loop applies all calls that have arrived, writes their results in one transaction, and
/// then responds. The busier the cluster, the more results share a write. All members must be called on the scheduler
/// of the grain.
/// </remarks>
/// <param name="key">The <see cref="CampaignRecord.GetCoordinatorKey"/> of the campaign.</param>
/// <param name="services">The silo's services.</param>
/// <param name="storage">The grain's storage, or null if campaigns do not outlive this process.</param>
internal sealed class CampaignCoordinator(string key, CoordinatorServices services, IStorage<ScheduleState>? storage)
{
    /// <summary>The number of workers from which the end of a campaign is worth some extra work (assumed).</summary>
    private const int MinWorkersForWarmUp = 8;

    /// <summary>The interval at which deadlines, membership and the stored campaign are checked.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxWaitForTasks = TimeSpan.FromMilliseconds(750);

    /// <summary>A gap between checks that shows that the store was down or this process was suspended.</summary>
    private static readonly TimeSpan MinInterruption = TimeSpan.FromSeconds(2);

    /// <summary>The time before a coordinator that has taken over may leave a slow silo.</summary>
    /// <remarks>It bounds the cost of needless moves. The first may leave at once, as its campaign may be short.
    /// </remarks>
    private static readonly TimeSpan MinStay = TimeSpan.FromSeconds(10);

    private readonly long _startedAt = services.Time.GetTimestamp();
    private readonly WakeSignal _wake = new(services.Time);
    private readonly List<PendingTake> _takes = [];
    private readonly List<PendingReport> _reports = [];
    private readonly Dictionary<string, List<byte>> _uploads = [];
    private FencedWriter _writer = null!;
    private ResultLedger _ledger = null!;
    private AssignmentTracker _tracker = null!;
    private TaskSelector _selector = null!;
    private GuessQueue _guesses = null!;
    private CaseQueue _cases = null!;
    private DividedCells _divided = null!;
    private CampaignLifecycle _lifecycle = null!;
    private long _checkedAt = services.Time.GetTimestamp();
    private bool _hasTakenOver;

    /// <summary>The reason why the coordinator has stopped, or null while it runs.</summary>
    public CoordinatorExit? Exit { get; private set; }

    /// <summary>Is called once the campaign has been found to be active.</summary>
    public Action? Started { get; init; }

    private bool IsHostSuitable => _writer.Campaign.Engine == services.Silo.Engine && !services.Silo.Fence.IsFenced
        && !_ledger.FaultySilos.Contains(services.Silo.Name);

    private bool IsHostSlow => (!_hasTakenOver || services.Time.GetElapsedTime(_startedAt) > MinStay)
        && _tracker.Silos.TryGetValue(services.Silo.Name, out var host)
        && _tracker.Silos.Values.Any(host.ShouldHandOverTo);

    /// <inheritdoc cref="ICampaignGrain.Take"/>
    public Task<TakeResponse> TakeAsync(TakeRequest request)
    {
        var take = new PendingTake(request, services.Time.GetTimestamp());
        Post(_takes, take);
        return take.Response.Task;
    }

    /// <inheritdoc cref="ICampaignGrain.Report"/>
    public Task ReportAsync(string silo, TaskOutcome[] outcomes)
    {
        if (outcomes is [{ UploadHash: { } hash } large])
        {
            byte[] result = _uploads.Remove(silo, out var parts) ? [.. parts] : [];
            outcomes = PackedResults.ComputeHash(result) == hash
                ? [large with { Result = result }]
                : throw new GridException(GridErrorCode.Busy, "the upload of a result is incomplete");
        }

        var report = new PendingReport(silo, outcomes);
        Post(_reports, report);
        return report.Stored.Task;
    }

    /// <inheritdoc cref="ICampaignGrain.Upload"/>
    public void Upload(string silo, int offset, byte[] part)
    {
        if (offset == 0)
        {
            _uploads[silo] = [];
        }

        _uploads.GetValueOrDefault(silo)?.AddRange(part);
    }

    /// <summary>Schedules the campaign until it ends or another coordinator must take over. Call this first.</summary>
    public async Task<CoordinatorExit> RunAsync(CancellationToken stop)
    {
        using var running = CancellationTokenSource.CreateLinkedTokenSource(stop);
        _writer = new FencedWriter(services, key[..key.LastIndexOf('/')], running.Token);
        services.Silo.AddCoordinators(1);
        try
        {
            Exit = await CoordinateAsync(running.Token);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The silo is shutting down.
        }
        catch (Exception e)
        {
            services.Log.LogError(e, "the coordinator of {Campaign} failed and is restarted", key);
        }

        Exit ??= CoordinatorExit.Replaced;
        services.Silo.AddCoordinators(-1);
        running.Cancel();
        RejectCalls();
        return Exit.Value;
    }

    private async Task<CoordinatorExit> CoordinateAsync(CancellationToken stop)
    {
        try
        {
            if (await LoadCampaignAsync() && !await ScheduleAsync(stop))
            {
                return IsHostSuitable ? CoordinatorExit.SlowHost : CoordinatorExit.UnsuitableHost;
            }
        }
        catch (CoordinatorReplacedException)
        {
            if (await LoadCampaignAsync())
            {
                services.Log.LogWarning(
                    "the coordinator of {Campaign} stops, because the stored campaign has changed",
                    _writer.Campaign.Id);
                return CoordinatorExit.Replaced;
            }
        }

        await UseStorageAsync(state => state.ReadStateAsync());
        await UseStorageAsync(state => state.RecordExists ? state.ClearStateAsync() : Task.CompletedTask);
        return CoordinatorExit.CampaignEnded;
    }

    private async Task<bool> LoadCampaignAsync() =>
        await _writer.LoadAsync() && _writer.Campaign.GetCoordinatorKey() == key && _writer.Campaign.IsActive;

    /// <summary>Runs the campaign to its end. Returns false if another silo should coordinate it.</summary>
    private async Task<bool> ScheduleAsync(CancellationToken stop)
    {
        _ledger = new ResultLedger(_writer, services.Store, services.Log)
        {
            StoresRanges = storage is not null, SharesValues = services.Values is not null,
        };
        _tracker = new AssignmentTracker(_ledger, _writer, services);
        _selector = new TaskSelector(_ledger, _tracker, _writer.Campaign, services);
        _guesses = new GuessQueue(_ledger, _tracker, _writer, services.Time);
        _cases = new CaseQueue(_ledger, _guesses, _wake);
        _divided = new DividedCells(_ledger, _writer, _cases, services, _wake);
        _lifecycle = new CampaignLifecycle(_ledger, _writer, _cases, services, _wake, stop);
        await _ledger.RefreshFaultySilosAsync();
        if (!IsHostSuitable)
        {
            return false;
        }

        await _writer.ClaimAsync(_lifecycle.GetProgress());
        Started?.Invoke();
        await _ledger.RestoreAsync();
        services.Log.LogInformation("this silo coordinates campaign {Campaign}", _writer.Campaign.Id);
        await UseStorageAsync(state => state.ReadStateAsync());
        _hasTakenOver = storage is { RecordExists: true };
        if (_hasTakenOver)
        {
            _writer.Log($"{services.Silo.Name} takes over as coordinator; stored tasks are not computed again");
        }

        await (_writer.Campaign.IsRetrying
            ? _lifecycle.BeginRetryAsync()
            : _tracker.RestoreAsync(storage?.State ?? new ScheduleState()));
        while (IsHostSuitable && !IsHostSlow)
        {
            stop.ThrowIfCancellationRequested();
            await RunRoundAsync(stop);
            if (!_writer.Campaign.IsActive)
            {
                return true;
            }

            await _wake.WaitAsync(CheckInterval, stop);
        }

        return false;
    }

    private async Task RunRoundAsync(CancellationToken stop)
    {
        var isCheckDue = services.Time.GetElapsedTime(_checkedAt) >= CheckInterval;
        PendingReport[] reports = [.. _reports];
        PendingTake[] takes = [.. _takes];
        await ApplyAsync(reports, takes, isCheckDue);
        await AdvanceDivisionAsync(stop);
        var responses = Array.ConvertAll(takes, take => CreateResponse(take, isCheckDue));

        // Results are written before the schedule, which forgets the failures of the tasks that have ended.
        if (isCheckDue || _writer.HasChanges || _ledger.ChangedShards.Any())
        {
            var writing = _ledger.WriteAsync(_lifecycle.GetProgress(_tracker.Count, _tracker.UnfinishedPathTicks));

            // Every response waits for the store, so this read shares the round trip of the write.
            var reading = isCheckDue ? _ledger.RefreshFaultySilosAsync() : Task.CompletedTask;
            await Task.WhenAll(writing, reading);
        }

        if (_tracker.MustSave && storage is not null)
        {
            var schedule = _tracker.TakeState();
            await UseStorageAsync(state =>
            {
                state.State = schedule;
                return state.WriteStateAsync();
            });
        }

        _reports.RemoveRange(0, reports.Length);
        Array.ForEach(reports, report => report.Stored.SetResult());
        foreach (var (take, response) in takes.Zip(responses).Where(pair => pair.Second is not null))
        {
            _takes.Remove(take);
            take.Response.SetResult(response!);
        }

        _cases.Deliver();
        await _lifecycle.AdvanceAsync();
        PrepareCompletion(stop);
        _ledger.CloseUnusedShards();
    }

    /// <summary>Starts the work that need not wait for the last result. All changes must be stored.</summary>
    private void PrepareCompletion(CancellationToken stop)
    {
        var shards = _ledger.FilledShards;
        if (shards > 0 && _writer.Campaign.State == CampaignState.Running)
        {
            services.Audit.EvaluateEarly(_writer.Campaign, shards, services.Runtime, stop);
        }

        if (shards > 0 && _cases.Workers >= MinWorkersForWarmUp)
        {
            services.Audit.WarmUpReports(_writer.Campaign);
        }
    }

    private async Task ApplyAsync(PendingReport[] reports, PendingTake[] takes, bool isCheckDue)
    {
        await _cases.OpenAsync();
        foreach (var take in takes)
        {
            await _tracker.ReconcileAsync(take.Request);
        }

        foreach (var report in reports)
        {
            await _tracker.RecordAsync(report.Silo, report.Outcomes);
        }

        await _ledger.OpenCellsAsync(_selector.CellsWanted);
        if (services.Time.GetElapsedTime(_checkedAt) > MinInterruption)
        {
            _tracker.RestartDeadlines();
        }

        _checkedAt = isCheckDue ? services.Time.GetTimestamp() : _checkedAt;
        _tracker.ReclaimLostTasks();
        _selector.WaiveVerification();
        _guesses.GiveWay();
    }

    private async Task AdvanceDivisionAsync(CancellationToken stop)
    {
        // A batch that counted on the workers of replicas would need a second round.
        var workers = _tracker.Workers;
        var replicas = _ledger.ShardsWithWork.Sum(shard => shard.Assignments.Count(a => a.Granted.IsVerification));
        _cases.Workers = Math.Max(1, Math.Max(workers - replicas, workers / 2));

        await _divided.AdvanceAsync(stop);
        _ledger.Division.Flush();
    }

    /// <summary>Assigns tasks to a silo. Returns null if its request waits for longer.</summary>
    private TakeResponse? CreateResponse(PendingTake take, bool isCheckDue)
    {
        var request = take.Request;
        var mayWait = request.WaitsForTasks && services.Time.GetElapsedTime(take.ArrivedAt) < MaxWaitForTasks;
        if (!_tracker.Silos.TryGetValue(request.Silo, out var silo) || !ReferenceEquals(silo.Request, request))
        {
            // The silo is excluded, or it has given up this request and made another.
            return mayWait ? null : TakeResponse.Empty;
        }

        var offers = _selector.FindOffers(silo, mayHedge: isCheckDue || !mayWait)
            .Take(request.FreeWorkers + silo.Workers).ToList();
        var needed = offers.Take(request.FreeWorkers).ToList();
        var idle = offers.Count > needed.Count ? 0 : request.SpareWorkers - silo.Assignments.Count - needed.Count;
        var guesses = _guesses.FindOffers(silo, idle);
        var withdrawn = Array.FindAll(request.Held, held => !silo.Assignments.ContainsKey(held.Id));
        if (offers.Count + guesses.Count == 0 && mayWait && !withdrawn.Any(held => held.IsGuess))
        {
            return null;
        }

        var granted = _tracker.Grant(silo, TaskOffer.FitIntoResponse(needed.Concat(guesses)));
        var ready = offers.Count - granted.Count(assignment => !assignment.IsGuess);
        return new TakeResponse(granted, Array.ConvertAll(withdrawn, held => held.Id), ready)
        {
            Guesses = [.. silo.Assignments.Values.Where(active => active.IsGuess).Select(active => active.Granted.Id)],
        };
    }

    private void Post<T>(List<T> calls, T call)
    {
        if (Exit is null && _writer.IsStoreDown)
        {
            // Silos repeat their calls, which would otherwise accumulate during the outage.
            throw new GridException(GridErrorCode.StoreDown, "the coordinator cannot reach the store");
        }

        calls.Add(call);
        _wake.Set();
        if (Exit is not null)
        {
            RejectCalls();
        }
    }

    private void RejectCalls()
    {
        if (Exit == CoordinatorExit.CampaignEnded)
        {
            _takes.ForEach(take => take.Response.SetResult(TakeResponse.Empty with { HasEnded = true }));
            _reports.ForEach(report => report.Stored.SetResult());
        }
        else
        {
            var moving = new GridException(GridErrorCode.Busy, "the coordinator is being replaced");
            _takes.ForEach(take => take.Response.SetException(moving));
            _reports.ForEach(report => report.Stored.SetException(moving));
        }

        _takes.Clear();
        _reports.Clear();
    }

    /// <summary>Repeats an operation on the grain's storage, if there is one, until it succeeds.</summary>
    private Task UseStorageAsync(Func<IStorage<ScheduleState>, Task> operation)
    {
        var hasFailed = false;
        return storage is null ? Task.CompletedTask : _writer.RetryAsync(async () =>
        {
            try
            {
                // A write that seemed to fail may have changed the ETag. The head, not this ETag, fences results.
                await (hasFailed ? storage.ReadStateAsync() : Task.CompletedTask);
                await operation(storage);
                return true;
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                hasFailed = true;
                throw new StoreException($"grain storage failed: {e.Message}");
            }
        });
    }

    private sealed record PendingTake(TakeRequest Request, long ArrivedAt)
    {
        public TaskCompletionSource<TakeResponse> Response { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private sealed record PendingReport(string Silo, TaskOutcome[] Outcomes)
    {
        public TaskCompletionSource Stored { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
