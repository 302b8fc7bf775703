using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Alerts;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The state machine of a monitor.</summary>
/// <remarks>
/// Each method returns the record after one event, or the same object if nothing changes. The caller stores the result
/// in one write, so a change of state, its history entry and its alerts exist together or not at all.
/// </remarks>
internal static class MonitorRules
{
    private const string AwaitsEvaluation = "the newest data has not been evaluated yet";
    private const int HeartbeatsPerGap = 4;

    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromHours(1);

    /// <summary>Returns the state that a record implies at a given time. Nothing else decides on a pass.</summary>
    public static (MonitorState State, string Reason) Assess(this MonitorRecord monitor, DateTimeOffset now)
    {
        var assessed = AssessResult(monitor, now);

        // When a problem ends, the result from before it must not return if newer data is already waiting.
        var returnsToOldResult = monitor.Result is { } result && assessed.State == ToState(result.Status)
            && assessed.State != monitor.State && monitor.HasUnevaluatedData();
        return returnsToOldResult ? (monitor.State, AwaitsEvaluation) : assessed;
    }

    /// <summary>Returns true if an instance has a newer snapshot than the latest result used.</summary>
    public static bool HasUnevaluatedData(this MonitorRecord monitor) =>
        !HaveSameVersions(monitor.Result?.Inputs ?? [], monitor.Observed.Inputs);

    /// <summary>Returns the oldest input that can become stale.</summary>
    public static MonitorInput FindOldest(MonitorInput[] inputs) =>
        inputs.Where(input => !input.IsFixed).MinBy(input => input.DataTime)!;

    /// <summary>Takes a new reading of the instances into account, without recording a change of state.</summary>
    public static MonitorRecord Observe(this MonitorRecord monitor, Observation observed)
    {
        var known = monitor.Observed;
        if (known.Inputs.SequenceEqual(observed.Inputs) && known with { Inputs = observed.Inputs } == observed)
        {
            return monitor;
        }

        // The positions of the inputs change with the venues of a router.
        var newest = observed.Inputs.ToLookup(input => (input.Instance, input.Version, input.IsFixed));
        MonitorInput[] Renew(MonitorInput[] inputs) =>
            Array.ConvertAll(inputs, old => newest[(old.Instance, old.Version, old.IsFixed)].FirstOrDefault(old));
        return monitor with
        {
            Observed = observed,
            Position = monitor.GetPosition(),
            Result = monitor.Result is { } result ? result with { Inputs = Renew(result.Inputs) } : null,
            Evaluation = monitor.Evaluation is { } run ? run with { Inputs = Renew(run.Inputs) } : null,
        };
    }

    /// <summary>Adds a history entry if the state has changed.</summary>
    public static MonitorRecord RecordState(this MonitorRecord monitor, DateTimeOffset now)
    {
        var (state, reason) = monitor.Assess(now);
        if (state == monitor.State)
        {
            return monitor;
        }

        var entry = monitor.CreateEntry(MonitorEntryKind.StateChange, state, reason, now);
        return monitor.Append(entry with { Inputs = monitor.Result?.Inputs ?? entry.Inputs });
    }

    /// <summary>Records stale data with the time at which it expired, so that no earlier state covers that period.
    /// </summary>
    public static MonitorRecord RecordExpiry(this MonitorRecord monitor, DateTimeOffset now)
    {
        var oldest = FindOldest(monitor.Result?.Inputs ?? monitor.Observed.Inputs);
        var expiry = (oldest.DataTime + monitor.Definition.MaxDataAge).AddTicks(1);
        return monitor.RecordState(monitor.Backdate(expiry, now));
    }

    /// <summary>Records an outage that could not be stored while it lasted, if the heartbeat is old enough.</summary>
    /// <remarks>The result depends only on the stored record. A silo can therefore send its alert without storing it,
    /// and any other silo later adds the entry with the same alert.</remarks>
    public static MonitorRecord RecordGap(this MonitorRecord monitor, TimeSpan maxGap, DateTimeOffset now)
    {
        if (monitor is not { Heartbeat: { } heartbeat, Definition.Webhooks.Length: > 0 } || now - heartbeat < maxGap)
        {
            return monitor;
        }

        var reason = $"the monitor could not work for {Format(maxGap)} or more, because its storage or silo was down";
        return monitor.SetOutage(reason, monitor.Backdate(heartbeat + maxGap, now));
    }

    /// <summary>Renews the heartbeat often enough that a change of silo is not taken for a gap.</summary>
    public static MonitorRecord RenewHeartbeat(this MonitorRecord monitor, TimeSpan maxGap, DateTimeOffset now) =>
        monitor.IsPaused || monitor.Definition.Webhooks is [] || now - monitor.Heartbeat < maxGap / HeartbeatsPerGap
            ? monitor
            : monitor with { Heartbeat = now };

    /// <summary>Records the result of the evaluation in progress, and plans a sweep if it is worse than the last.
    /// </summary>
    public static MonitorRecord CompleteEvaluation(
        this MonitorRecord monitor, RunProgress.Completed outcome, string[] changes, DateTimeOffset now)
    {
        var run = monitor.Evaluation!;
        var deterioration = GetSeverity(outcome.Reason) - GetSeverity(monitor.GetLastVerdict());
        var isNewVerdict = deterioration != 0;
        string[] worsening = isNewVerdict ? [] : [.. monitor.DescribeWorsening(outcome.Limits)];
        var events = NewsRules.Abridge([.. outcome.Headlines, .. worsening]);
        string[] headlines = [.. events, .. monitor.Interventions];
        var explanation = Shorten(string.Join("; ", headlines.Append(outcome.Summary)));
        var next = monitor.EndEvaluation() with
        {
            Result = new MonitorResult(run.Id, outcome.Status, explanation, run.Inputs),
            RunError = null,
            Outage = null,
            FailedRuns = 0,
            Interventions = [],
            LastSweep = outcome.Status == RunStatus.Pass ? null : monitor.LastSweep,
        };
        var (state, reason) = AssessResult(next, now);
        var entry = next.CreateEntry(MonitorEntryKind.Evaluation, state, reason, now) with
        {
            Run = run.IsExactOnly ? null : run.Id,
            RunReason = outcome.Withheld ?? outcome.Reason,
            Inputs = run.Inputs,
            Limits = outcome.Limits,
            Changes = changes,
            Headlines = headlines,
        };
        entry = monitor.AddWarnings(entry, outcome.Warnings);

        // These are reported even if the state stays the same, as it does on stale data.
        var isNews = isNewVerdict || events.Length > 0
            || (entry.NewWarnings.Length > 0 && monitor.LastEvaluation is not null);
        next = next.Remember(outcome, isNews, now).Append(entry, alwaysAlerts: isNews) with
        {
            LastEvaluation = entry,
            HeldVerdict = outcome.Withheld is null ? null : outcome.Reason,
        };

        // Skipped snapshots only interrupt a pass.
        var previous = monitor is { State: MonitorState.Pending, Result: not null } ? MonitorState.Pass : monitor.State;
        if (!isNews && state == previous)
        {
            return run.IsExactOnly ? next : next with { RoutineRuns = [.. next.RoutineRuns, run.Id] };
        }

        if (outcome.Status == RunStatus.Pass)
        {
            return next.CancelSweep("a later evaluation has passed", now);
        }

        var needsSweep = worsening.Length > 0 || deterioration > 0;
        if (!next.HasSweep || !needsSweep || outcome.Withheld is not null)
        {
            return next;
        }

        return next.CancelSweep("a later evaluation has a worse result", now) with
        {
            Sweep = new PlannedRun(GetNextRunId(next), run.Inputs, IsSweep: true),
            Runs = next.Runs + 1,
        };
    }

    /// <summary>Records that the evaluation in progress has no valid result, and schedules another.</summary>
    public static MonitorRecord FailEvaluation(
        this MonitorRecord monitor, RunProgress.Failed failure, MonitoringOptions options, DateTimeOffset now)
    {
        var run = monitor.Evaluation!;
        var next = monitor.EndEvaluation() with
        {
            RunError = Shorten(failure.Reason),
            FailedRuns = monitor.FailedRuns + 1,
            DueAt = now + Backoff.GetDelay(monitor.FailedRuns + 1, options.MinInterval, MaxRetryDelay),
        };
        var existingRun = failure.Exists ? run.Id : null;
        if (next.RunError == monitor.RunError && monitor.FailedRuns > 0)
        {
            return next.Discard(existingRun);
        }

        var entry = next.CreateEntry(MonitorEntryKind.StateChange, MonitorState.Error, next.RunError, now);
        return next.Append(entry with { Run = existingRun, Inputs = run.Inputs }) with
        {
            RoutineRuns = existingRun is null ? next.RoutineRuns : [.. next.RoutineRuns, existingRun],
        };
    }

    /// <summary>Withdraws the latest result because silos disagree on it, and makes another evaluation due.</summary>
    public static MonitorRecord Dispute(this MonitorRecord monitor, string run, DateTimeOffset now)
    {
        if (monitor.Result?.Run != run || monitor.RunError is not null)
        {
            return monitor;
        }

        var reason = $"silos computed different results for run {run}";
        return (monitor with { RunError = reason, PlannedInputs = [] }).RecordState(now);
    }

    /// <summary>Records the beginning of an outage, or its end if the reason is null.</summary>
    public static MonitorRecord SetOutage(this MonitorRecord monitor, string? reason, DateTimeOffset now)
    {
        var next = monitor with { Outage = reason, Outages = monitor.Outages + (reason is null ? 0 : 1) };
        return (monitor.Outage is null) == (reason is null) ? monitor : next.RecordState(now);
    }

    /// <summary>Gives a run in progress a new id, so that it is submitted again.</summary>
    public static MonitorRecord Repeat(this MonitorRecord monitor, PlannedRun run)
    {
        var repeated = run with { Id = GetNextRunId(monitor) };
        var next = monitor.Discard(run.Id) with { Runs = monitor.Runs + 1 };
        return run.IsSweep ? next with { Sweep = repeated } : next with { Evaluation = repeated };
    }

    /// <summary>Records the recommendation of the sweep in progress, or the reason why it has none.</summary>
    public static MonitorRecord EndSweep(this MonitorRecord monitor, RunProgress outcome, DateTimeOffset now)
    {
        var completed = outcome as RunProgress.Completed;
        var failure = outcome as RunProgress.Failed;
        var reason = completed?.Summary ?? $"there is no recommendation, because {failure!.Reason}";
        var entry = monitor.CreateEntry(MonitorEntryKind.Sweep, monitor.State, Shorten(reason), now) with
        {
            Run = failure is { Exists: false } ? null : monitor.Sweep!.Id,
            RunReason = completed?.Reason,
            Inputs = monitor.Sweep!.Inputs,
        };
        return monitor.Append(entry, alwaysAlerts: true) with { Sweep = null, LastSweep = entry };
    }

    public static MonitorRecord Pause(this MonitorRecord monitor, DateTimeOffset now)
    {
        if (monitor.IsPaused)
        {
            return monitor;
        }

        var next = monitor.CancelSweep("the monitor was paused", now).Discard(monitor.Evaluation?.Id) with
        {
            IsPaused = true,
            Heartbeat = null,
            Unconfirmed = [],
            Evaluation = null,
            Result = null,
            RunError = null,
            FailedRuns = 0,
            PlannedInputs = [],
        };
        return next.RecordState(now);
    }

    /// <summary>Takes over another definition. The history and the alerts stay, and the result is withdrawn.</summary>
    public static MonitorRecord Redefine(this MonitorRecord monitor, MonitorRecord updated, DateTimeOffset now)
    {
        const string Reason = "the monitor was updated";
        var next = monitor.CancelSweep(Reason, now).Discard(monitor.Evaluation?.Id) with
        {
            Definition = updated.Definition,
            Campaign = updated.Campaign,
            HasSweep = updated.HasSweep,
            Observed = updated.Observed,
            Position = monitor.GetPosition().MoveTo(updated.Observed.Inputs),
            LastSweep = null,
            Heartbeat = null,
            Breaches = [],
        };
        next = next with { Evaluation = null, RunError = null, FailedRuns = 0 };
        string[] dropped = [.. monitor.Definition.Webhooks.Except(updated.Definition.Webhooks)];
        var farewell = dropped.Length > 0 ? $" and no longer alerts {string.Join(", ", dropped)}" : "";
        next = next.Intervene(Reason + farewell, now);
        return next.Enqueue(next.Recent[^1], dropped);
    }

    /// <summary>Records an action of a user that withdraws the result and makes an evaluation due.</summary>
    public static MonitorRecord Intervene(this MonitorRecord monitor, string action, DateTimeOffset now)
    {
        const int MaxActionLength = 300;
        var reason = $"{Shorten(action, MaxActionLength)}; the state was {AlertMessage.Describe(monitor.State)}";
        var next = monitor with
        {
            Result = null,
            PlannedInputs = [],
            Interventions = [.. monitor.Interventions.TakeLast(1), reason],
        };
        var state = next.IsPaused ? MonitorState.Paused : MonitorState.Pending;
        return next.Append(next.CreateEntry(MonitorEntryKind.StateChange, state, reason, now));
    }

    /// <summary>Ends a pause. The monitor continues with the newest snapshots.</summary>
    public static MonitorRecord Resume(this MonitorRecord monitor, DateTimeOffset now)
    {
        if (!monitor.IsPaused)
        {
            return monitor;
        }

        var newest = monitor.Observed.Inputs;
        var next = monitor.SkipTo(newest, "the monitor was paused", now) with
        {
            IsPaused = false,
            Outage = null,
            Position = new QueuePosition(newest, IsJudged: false),
        };
        return next.RecordState(now);
    }

    /// <summary>Marks a run for cancellation and removal. Does nothing if the id is null.</summary>
    public static MonitorRecord Discard(this MonitorRecord monitor, string? run) =>
        run is null ? monitor : monitor with { ObsoleteRuns = [.. monitor.ObsoleteRuns, run] };

    /// <summary>Cuts a text to a length that keeps the stored state and the alerts bounded.</summary>
    public static string Shorten(string text, int maxLength = 1000) =>
        text.Length <= maxLength ? text : text[..(maxLength - 1)] + "…";

    /// <summary>Formats a duration for a message, such as "2 h".</summary>
    public static string Format(TimeSpan duration) => QuantityFormat.Text(duration.TotalSeconds, Second.Info);

    private static (MonitorState State, string Reason) AssessResult(MonitorRecord monitor, DateTimeOffset now)
    {
        if (monitor.IsPaused)
        {
            return (MonitorState.Paused, "the monitor is paused and evaluates nothing");
        }

        if ((monitor.Observed.Missing ?? monitor.RunError ?? monitor.Outage) is { } error)
        {
            return (MonitorState.Error, error);
        }

        var result = monitor.Result;
        if ((monitor.Observed.RefreshError ?? DescribeStaleData(monitor, now)) is { } problem)
        {
            var verdict = result is null ? "" : $"; on the last snapshot, {result.Reason}";
            return (MonitorState.Stale, problem + verdict);
        }

        return result is null
            ? (MonitorState.Pending, string.Join("; ", monitor.Interventions.Append(AwaitsEvaluation)))
            : (ToState(result.Status), result.Reason);
    }

    /// <summary>Returns the time for an entry about a past event. The times in the history never decrease.</summary>
    private static DateTimeOffset Backdate(this MonitorRecord monitor, DateTimeOffset past, DateTimeOffset now)
    {
        MonitorEntry?[] latest = [monitor.Recent.LastOrDefault(), monitor.LastEvaluation, monitor.LastSweep];
        var time = latest.Select(entry => entry?.Time ?? monitor.Since).Append(monitor.Since).Append(past).Max();
        return time < now ? time : now;
    }

    private static string? DescribeStaleData(MonitorRecord monitor, DateTimeOffset now)
    {
        var oldest = FindOldest(monitor.Result?.Inputs ?? monitor.Observed.Inputs);
        var maxAge = monitor.Definition.MaxDataAge;
        return now - oldest.DataTime <= maxAge
            ? null
            : FormattableString.Invariant(
                $"the data of {oldest.Instance} is from {oldest.DataTime:u}, more than {Format(maxAge)} ago");
    }

    private static MonitorRecord CancelSweep(this MonitorRecord monitor, string cause, DateTimeOffset now)
    {
        if (monitor.Sweep is not { } sweep)
        {
            return monitor;
        }

        var reason = $"the sweep was cancelled, because {cause}";
        var entry = monitor.CreateEntry(MonitorEntryKind.Sweep, monitor.State, reason, now);
        return monitor.Append(entry with { Inputs = sweep.Inputs }).Discard(sweep.Id) with { Sweep = null };
    }

    public static MonitorEntry CreateEntry(
        this MonitorRecord monitor, MonitorEntryKind kind, MonitorState state, string reason, DateTimeOffset now)
    {
        // An entry that repeats an earlier verdict must repeat its warnings too.
        var repeatsVerdict = kind == MonitorEntryKind.StateChange && monitor.Result is { } result
            && (state == MonitorState.Stale || state == ToState(result.Status));
        var repeated = repeatsVerdict ? monitor.LastEvaluation : null;
        return new MonitorEntry(monitor.Entries + 1, now, kind, state, monitor.State, reason)
        {
            Inputs = monitor.Observed.Inputs,
            KnownWarnings = repeated is null ? [] : [.. repeated.NewWarnings, .. repeated.KnownWarnings],
        };
    }

    /// <summary>Adds an entry to the history, and to the outbox if its state is news to the receivers.</summary>
    public static MonitorRecord Append(this MonitorRecord monitor, MonitorEntry entry, bool alwaysAlerts = false)
    {
        var isNews = entry.State != monitor.AlertedState && entry.State != MonitorState.Pending;
        var next = monitor with
        {
            State = entry.State,
            Since = entry.State == monitor.State ? monitor.Since : entry.Time,
            AlertedState = isNews ? entry.State : monitor.AlertedState,
            Entries = entry.Number,
            Recent = [.. monitor.Recent, entry],
        };
        return isNews || alwaysAlerts ? next.Enqueue(entry, next.Definition.Webhooks) : next;
    }

    public static string GetNextRunId(MonitorRecord monitor)
    {
        // The name is cut so that the token and the number always fit into a valid name.
        const int MaxNameLength = 40;
        var name = monitor.Definition.Name;
        var prefix = $"{name[..Math.Min(name.Length, MaxNameLength)]}-{monitor.Token}";
        return SafeName.AppendNumber(prefix, monitor.Runs + 1);
    }

    public static bool HaveSameVersions(MonitorInput[] first, MonitorInput[] second) =>
        first.Length == second.Length && first.Zip(second).All(pair => pair.First.IsSameSnapshot(pair.Second));

    public static MonitorState ToState(RunStatus status) => status switch
    {
        RunStatus.Pass => MonitorState.Pass,
        RunStatus.Fail => MonitorState.Fail,
        RunStatus.Open => MonitorState.Open,
        _ => MonitorState.Error,
    };

    /// <summary>Returns a rank that is higher for a worse verdict.</summary>
    public static int GetSeverity(StatusReason reason) => reason switch
    {
        _ when reason.GetStatus() == RunStatus.Pass => 0,
        _ when reason.IsConditional() => 1,
        _ when reason.IsUntested() => 2,
        _ when reason.IsUndecided() => 3,
        _ => 4,
    };
}
