using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Persistence;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The work of one monitor: it reads the instances, runs campaigns and stores each step.</summary>
/// <remarks>
/// A step can be interrupted anywhere and repeated on another silo, because everything that it needs is in the stored
/// record. Evaluations, sweeps and deliveries advance independently. Their turns interleave on the grain's scheduler,
/// but two calls of the same method never overlap.
/// </remarks>
internal sealed class MonitorProcess
{
    private const int MaxChanges = 12;
    private const int MaxChangeLength = 300;

    /// <summary>The number of failed steps after which a result is recorded without a comparison of its inputs.
    /// </summary>
    private const int MaxComparisonFailures = 3;

    private static readonly TimeSpan MaxAddingTime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MaxSweepTime = TimeSpan.FromDays(1);

    private readonly StoredValue<MonitorRecord> _stored;
    private readonly MonitorServices _services;
    private Failure? _failure;

    /// <summary>True if this or an earlier activation may have reported an outage that it could not store.</summary>
    private bool _mayHaveGap = true;

    public MonitorProcess(StoredValue<MonitorRecord> stored, MonitorServices services)
    {
        _stored = stored;
        _services = services;
        Alerts = new AlertDispatcher(stored, services);
        History = new MonitorHistory(stored, services);
    }

    public AlertDispatcher Alerts { get; }

    public MonitorHistory History { get; }

    /// <summary>The reason why the recorded state may be wrong, or null. Waiting for a quota is no such reason.
    /// </summary>
    public string? Doubt => _failure is { IsBusy: false } ? _failure.Reason : null;

    private DateTimeOffset Now => _services.Time.GetUtcNow();

    /// <summary>The time without a heartbeat that counts as an outage. It spans several reminders.</summary>
    private TimeSpan MaxGap => new[] { _services.Options.MaxOutage, 4 * _services.Options.MinInterval }.Max();

    /// <summary>Makes one step of everything but sweeps and deliveries.</summary>
    /// <returns>The time until the next step, or null if the next reminder is early enough.</returns>
    public async Task<TimeSpan?> AdvanceAsync()
    {
        TimeSpan? delay;
        try
        {
            var monitor = await _stored.GetAsync();
            if (monitor is not { Phase: MonitorPhase.Active })
            {
                await CleanUpAsync();
                _failure = null;
                return null;
            }

            if (_services.Options.IsStorageOnly)
            {
                return null;
            }

            delay = monitor.IsPaused ? null : await EvaluateAsync();
            _failure = null;
        }
        catch (Exception e)
        {
            delay = await HandleFailureAsync(e);
        }

        await MaintainAsync();
        return delay;
    }

    /// <summary>Makes one step of the sweep in progress, and returns the time until the next, or null.</summary>
    public async Task<TimeSpan?> AdvanceSweepAsync()
    {
        if (await _stored.GetAsync() is not { Phase: MonitorPhase.Active, Sweep: { } sweep } monitor)
        {
            return null;
        }

        var progress = await AdvanceRunAsync(monitor, sweep, MaxSweepTime);
        if (progress is RunProgress.Running running)
        {
            return Backoff.GetPollDelay(Now - running.SubmittedAt);
        }

        await UpdateAsync(sweep, current =>
            progress is RunProgress.Orphaned ? current.Repeat(sweep) : current.EndSweep(progress, Now));
        return TimeSpan.Zero;
    }

    /// <summary>Returns the state of a monitor as of now, whatever its last step found.</summary>
    public async Task<MonitorStatus> GetStatusAsync(MonitorRecord monitor)
    {
        string? doubt = null;
        try
        {
            monitor = monitor.IsPaused ? monitor : monitor.Observe(await _services.Inputs.ObserveAsync(monitor));
        }
        catch (Exception e)
        {
            doubt = Describe(e);
        }

        doubt ??= _stored.IsUncertain ? "the storage of monitors failed" : Doubt;
        var (state, reason) = monitor.Assess(Now);
        if (state == MonitorState.Pass && doubt is not null)
        {
            state = MonitorState.Error;
            reason = doubt;
        }
        else if (state == MonitorState.Pass && monitor.HasUnevaluatedData())
        {
            state = MonitorState.Pending;
            reason = "the newest data has not been evaluated yet; the data before it passed";
        }
        else if (monitor.Result is { } old && state == MonitorRules.ToState(old.Status) && monitor.HasUnevaluatedData())
        {
            reason = $"the newest data has not been evaluated yet; on the data before it, {reason}";
        }

        var definition = monitor.Definition;
        var since = state == monitor.State ? monitor.Since : Now;
        var status = new MonitorStatus(definition.Name, monitor.Owner, state, reason, since)
        {
            Campaign = monitor.Campaign,
            Interval = definition.Interval,
            MaxDataAge = definition.MaxDataAge,
            Webhooks = definition.Webhooks,
            Inputs = monitor.Observed.Inputs,
            Entries = monitor.Entries,
        };
        status = AddResults(status, monitor);

        // A run that a quota keeps out has an id, but does not exist yet.
        return _failure is { IsBusy: true } wait && monitor is { Evaluation: not null, Outage: null }
            ? status with { Reason = $"{reason}; {wait.Reason}", ActiveRun = null }
            : status;
    }

    private static MonitorStatus AddResults(MonitorStatus status, MonitorRecord monitor)
    {
        var evaluated = monitor.Result?.Inputs ?? monitor.LastEvaluation?.Inputs;
        status = status with
        {
            DataTime = evaluated is null ? null : MonitorRules.FindOldest(evaluated).DataTime,
            ActiveRun = monitor.Evaluation is { IsExactOnly: false } run ? run.Id : null,
            ActiveSweep = monitor.Sweep?.Id,
            UndeliveredAlerts = monitor.CountPending(),
        };
        return status with
        {
            LastEvaluation = monitor.LastEvaluation is { } evaluation ? monitor.WithDeliveries(evaluation) : null,
            LastSweep = monitor.LastSweep is { } sweep ? monitor.WithDeliveries(sweep) : null,
        };
    }

    private static string Describe(Exception exception)
    {
        var cause = exception is GridException error ? error.Message : exception.GetType().Name;
        return MonitorRules.Shorten($"the monitor cannot do its work: {cause}");
    }

    private async Task<TimeSpan?> EvaluateAsync()
    {
        if (_mayHaveGap)
        {
            await UpdateAsync(current => current.RecordGap(MaxGap, Now));
            _mayHaveGap = false;
        }

        // Data that expired while no silo was running is recorded as stale, even if it has been renewed since.
        var previousTick = Now - 2 * _services.Options.MinInterval;
        await UpdateAsync(current =>
            current.Assess(previousTick).State == MonitorState.Stale ? current.RecordExpiry(Now) : current);
        var read = _stored.Value!;
        var observed = await _services.Inputs.ObserveAsync(read);
        var monitor = await UpdateAsync(current => current.Definition.Text == read.Definition.Text
            ? current.Observe(observed).RecordState(Now)
            : current);
        monitor = monitor.NeedsEvaluation(Now) ? await PlanEvaluationAsync(monitor) : monitor;
        TimeSpan? delay = null;
        if (monitor.Evaluation is { } run)
        {
            delay = await AdvanceEvaluationAsync(monitor, run);
        }
        else if (monitor.Result is { } result && await _services.Runs.IsDisputedAsync(monitor, result.Run))
        {
            await UpdateAsync(current => current.Dispute(result.Run, Now));
        }

        monitor = await UpdateAsync(current => current.SetOutage(null, Now).RenewHeartbeat(MaxGap, Now));
        var untilDue = monitor.DueAt - Now;
        return delay ?? (untilDue > TimeSpan.Zero && untilDue < _services.Options.MinInterval ? untilDue : null);
    }

    private async Task<MonitorRecord> PlanEvaluationAsync(MonitorRecord read)
    {
        var step = await SnapshotQueue.FindNextAsync(read, _services.Inputs);
        bool IsUnchanged(MonitorRecord current) =>
            current.Observed == read.Observed && current.GetPosition() == read.GetPosition();
        return await UpdateAsync(current =>
            IsUnchanged(current) && current.NeedsEvaluation(Now) ? current.PlanEvaluation(step, Now) : current);
    }

    private async Task<TimeSpan> AdvanceEvaluationAsync(MonitorRecord monitor, PlannedRun run)
    {
        switch (await AdvanceRunAsync(monitor, run, _services.Options.MaxRunTime))
        {
            case RunProgress.Running running:
                return Backoff.GetPollDelay(Now - running.SubmittedAt);
            case RunProgress.Completed completed:
                var changes = await DescribeChangesAsync(monitor, run);
                var readings = await Task.WhenAll(run.Inputs.Select(item => _services.Inputs.ReadAsync(monitor, item)));
                await UpdateAsync(run, current => current.RecordOutcome(completed, readings, changes, Now));
                break;
            case RunProgress.Failed failed:
                await UpdateAsync(run, current => current.FailEvaluation(failed, _services.Options, Now));
                break;
            default:
                await UpdateAsync(run, current => current.Repeat(run));
                break;
        }

        return TimeSpan.Zero;
    }

    /// <summary>Submits or polls a run, and removes it if it is overdue or no longer needed.</summary>
    private async Task<RunProgress> AdvanceRunAsync(MonitorRecord monitor, PlannedRun run, TimeSpan maxTime)
    {
        var progress = await _services.Runs.AdvanceAsync(monitor, run);
        if (progress is not RunProgress.Running running)
        {
            return progress;
        }

        if (!IsInProgress(_stored.Value, run))
        {
            // The run was withdrawn during its submission, so an earlier removal may not have found it.
            await _services.Runs.DiscardAsync(monitor, run.Id);
        }

        var reason = $"the run did not end within {MonitorRules.Format(maxTime)}";
        if (Now - running.SubmittedAt <= maxTime)
        {
            return progress;
        }

        await UpdateAsync(run, current =>
        {
            var failure = new RunProgress.Failed(reason, Exists: false);
            var next = current.Discard(run.Id);
            return run.IsSweep ? next.EndSweep(failure, Now) : next.FailEvaluation(failure, _services.Options, Now);
        });
        return progress;
    }

    private async Task<string[]> DescribeChangesAsync(MonitorRecord monitor, PlannedRun run)
    {
        var before = monitor.LastEvaluation?.Inputs ?? run.Inputs;
        var sentences = new List<(int Rank, string Text)>();
        foreach (var to in run.Inputs.Where(input => !before.Any(input.IsSameSnapshot)).Distinct())
        {
            var from = Array.Find(before, input => input.Instance == to.Instance && input.IsFixed == to.IsFixed)
                ?? Array.Find(before, input => input.Instance == to.Instance);
            var differences = from is null ? ["it is a new input"] : await CompareAsync(monitor, from, to);
            sentences.AddRange(differences.Select((text, rank) => (rank, $"{to.Instance}: {text}")));
        }

        var dropped = before.ExceptBy(run.Inputs.Select(input => input.Instance), input => input.Instance);
        sentences.AddRange(dropped.Select(input => (0, $"{input.Instance}: it is no longer an input")));

        // Each instance lists its most important change first, so no instance displaces the others.
        var shown = sentences.OrderBy(sentence => sentence.Rank).Take(MaxChanges)
            .Select(sentence => MonitorRules.Shorten(sentence.Text, MaxChangeLength));
        var omitted = sentences.Count - MaxChanges;
        return omitted > 0 ? [.. shown, FormattableString.Invariant($"further changes: {omitted}")] : [.. shown];
    }

    private async Task<string[]> CompareAsync(MonitorRecord monitor, MonitorInput from, MonitorInput to)
    {
        try
        {
            return await _services.Inputs.CompareAsync(monitor, from, to);
        }
        catch (Exception e) when (_failure?.Count >= MaxComparisonFailures
            || e is GridException { Code: GridErrorCode.UnknownSnapshot or GridErrorCode.UnknownInstance })
        {
            return [FormattableString.Invariant($"version {to.Version} could not be compared with {from.Version}")];
        }
    }

    /// <summary>Notes a failed step. If failures have lasted too long, the state becomes an error.</summary>
    private async Task<TimeSpan> HandleFailureAsync(Exception exception)
    {
        var reason = Describe(exception);
        var isBusy = exception is GridException { Code: GridErrorCode.Busy };
        _failure = new Failure(_failure?.Since ?? Now, (_failure?.Count ?? 0) + 1, reason, isBusy);
        if (_failure.Count == 1)
        {
            _services.Log.LogWarning(exception is GridException ? null : exception,
                "monitor {Monitor} of {Owner}: {Reason}", _stored.Value?.Definition.Name, _stored.Value?.Owner, reason);
        }

        if (Now - _failure.Since >= _services.Options.MaxOutage
            && _stored.Value is { Phase: MonitorPhase.Active, IsPaused: false } monitor)
        {
            try
            {
                await UpdateAsync(current => current.SetOutage(reason, Now));
            }
            catch (GridException)
            {
                _mayHaveGap = true;
                if (Now - _failure.Since >= MaxGap)
                {
                    await Alerts.DeliverUnstoredAsync(monitor.RecordGap(MaxGap, Now));
                }
            }
        }

        return Backoff.GetDelay(_failure.Count, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(15));
    }

    /// <summary>Keeps the history and the stored runs bounded. A failure here does not affect the state.</summary>
    private async Task MaintainAsync()
    {
        if (_stored.IsUncertain || _stored.Value is not { Phase: MonitorPhase.Active })
        {
            return;
        }

        try
        {
            await History.MaintainAsync();
            var monitor = _stored.Value;
            var surplus = monitor.RoutineRuns.SkipLast(_services.Options.MaxRoutineRuns);
            foreach (var run in monitor.ObsoleteRuns.Concat(surplus))
            {
                await _services.Runs.DiscardAsync(monitor, run);
                await UpdateAsync(current => current with
                {
                    ObsoleteRuns = [.. current.ObsoleteRuns.Where(other => other != run)],
                    RoutineRuns = [.. current.RoutineRuns.Where(other => other != run)],
                });
            }
        }
        catch (Exception e)
        {
            _services.Log.LogWarning(e, "monitor {Monitor} of {Owner} could not store its history or remove its runs",
                _stored.Value?.Definition.Name, _stored.Value?.Owner);
        }
    }

    /// <summary>Deletes a monitor that was removed, or whose addition was interrupted.</summary>
    private async Task CleanUpAsync()
    {
        var monitor = await _stored.UpdateAsync(current =>
            current is { Phase: MonitorPhase.Adding } && Now - current.Since > MaxAddingTime
                ? current with { Phase = MonitorPhase.Removing }
                : current);
        if (monitor is not { Phase: MonitorPhase.Removing })
        {
            return;
        }

        await _services.Inputs.UnsubscribeAsync(monitor);
        foreach (var run in monitor.Discard(monitor.Evaluation?.Id).Discard(monitor.Sweep?.Id).ObsoleteRuns)
        {
            await _services.Runs.DiscardAsync(monitor, run);
        }

        await _services.Archive.UnregisterAsync(monitor);
        await History.DeleteAllAsync(monitor);
        await _stored.UpdateAsync(current => current?.Token == monitor.Token ? null : current);
    }

    private static bool IsInProgress(MonitorRecord? monitor, PlannedRun run) =>
        monitor is { Phase: MonitorPhase.Active } && (run.IsSweep ? monitor.Sweep : monitor.Evaluation)?.Id == run.Id;

    /// <summary>Changes the record unless the monitor is being removed.</summary>
    private async Task<MonitorRecord> UpdateAsync(Func<MonitorRecord, MonitorRecord> change) =>
        (await _stored.UpdateAsync(current => current is { Phase: MonitorPhase.Active } ? change(current) : current))!;

    /// <summary>Changes the record if it still waits for a run, so that each outcome is recorded once.</summary>
    private async Task UpdateAsync(PlannedRun run, Func<MonitorRecord, MonitorRecord> change) =>
        await UpdateAsync(current => IsInProgress(current, run) ? change(current) : current);

    /// <summary>A sequence of failed steps.</summary>
    private sealed record Failure(DateTimeOffset Since, int Count, string Reason, bool IsBusy);
}
