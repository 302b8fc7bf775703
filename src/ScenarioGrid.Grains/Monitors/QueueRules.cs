using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The rules by which a monitor moves through its <see cref="SnapshotQueue"/>.</summary>
/// <remarks>The position advances in the same write as the history entry, so no version is passed without one.
/// </remarks>
internal static class QueueRules
{
    /// <summary>Returns true if an evaluation is due and none is in progress.</summary>
    public static bool NeedsEvaluation(this MonitorRecord monitor, DateTimeOffset now) =>
        monitor is { IsPaused: false, Evaluation: null, Observed.Missing: null }
        && (monitor.DueAt <= now || !MonitorRules.HaveSameVersions(monitor.PlannedInputs, monitor.Observed.Inputs));

    /// <summary>Plans the next evaluation, and records the versions before it that no longer exist.</summary>
    public static MonitorRecord PlanEvaluation(this MonitorRecord monitor, QueueStep step, DateTimeOffset now)
    {
        // The excess is counted once, so that a steady stream of snapshots cannot prevent every simulation.
        var skips = Math.Min(monitor.RemainingSkips ?? step.Excess, step.Excess);
        var isRepeated = MonitorRules.HaveSameVersions(monitor.PlannedInputs, step.Inputs);
        var run = new PlannedRun(MonitorRules.GetNextRunId(monitor), step.Inputs, IsSweep: false)
        {
            IsExactOnly = skips > 0,
        };
        return monitor.SkipTo(step.Inputs, "the registry no longer keeps that data", now) with
        {
            Evaluation = run,
            Runs = monitor.Runs + 1,
            PlannedInputs = step.Inputs,
            DueAt = now + monitor.Definition.Interval,
            FailedRuns = isRepeated ? monitor.FailedRuns : 0,
            RemainingSkips = skips > 0 ? skips - 1 : null,
        };
    }

    /// <summary>Records the versions before some inputs that will never be judged, if there are any.</summary>
    public static MonitorRecord SkipTo(
        this MonitorRecord monitor, MonitorInput[] inputs, string cause, DateTimeOffset now)
    {
        var position = monitor.GetPosition();
        var gaps = string.Join(", ", position.DescribeGaps(inputs));
        if (gaps.Length == 0)
        {
            return monitor;
        }

        return monitor.Append(monitor.CreateSkip($"not judged, because {cause}: {gaps}", inputs, now)) with
        {
            Position = new QueuePosition(inputs, IsJudged: false),
        };
    }

    /// <summary>Records the outcome of the evaluation in progress, whether or not it was simulated.</summary>
    /// <remarks>Exact figures that breach no limit are no verdict, so they end no failure. A realised loss, a depeg
    /// or a new warning is still reported.</remarks>
    public static MonitorRecord RecordOutcome(
        this MonitorRecord monitor, RunProgress.Completed outcome, InputReading[] readings, string[] changes,
        DateTimeOffset now)
    {
        var run = monitor.Evaluation!;
        if (run.IsExactOnly)
        {
            var judged = monitor.GetPosition() is { IsJudged: true } position ? position.Inputs : [];
            var versions = run.Inputs.Where(input => !input.IsFixed && !judged.Any(input.IsSameSnapshot))
                .Select(input => FormattableString.Invariant($"{input.Instance} version {input.Version}"));
            var note = $"not simulated, because too many snapshots were waiting: {string.Join(", ", versions)}";
            outcome = outcome with { Summary = $"{outcome.Summary}; {note}" };
        }

        var (next, reviewed) = monitor.Review(outcome, readings);
        if (!run.IsExactOnly || outcome.Status == RunStatus.Fail)
        {
            return next.CompleteEvaluation(reviewed, changes, now);
        }

        // The baselines stay, because a user can confirm only the snapshots of an evaluation.
        var headlines = NewsRules.Abridge(reviewed.Headlines);
        var entry = monitor.CreateSkip(string.Join("; ", headlines.Append(outcome.Summary)), run.Inputs, now);
        entry = monitor.AddWarnings(entry with { Limits = outcome.Limits, Headlines = headlines }, reviewed.Warnings);
        var isNews = monitor.LastEvaluation is not null && entry.Headlines.Length + entry.NewWarnings.Length > 0;
        return monitor.EndEvaluation().Append(entry, alwaysAlerts: isNews) with
        {
            ReportedLevels = isNews ? next.ReportedLevels : monitor.ReportedLevels,
            SeenWarnings = isNews ? monitor.Remember(reviewed, isNews, now).SeenWarnings : monitor.SeenWarnings,
        };
    }

    /// <summary>Moves past the snapshots of the evaluation in progress.</summary>
    public static MonitorRecord EndEvaluation(this MonitorRecord monitor) =>
        monitor with { Position = new QueuePosition(monitor.Evaluation!.Inputs, IsJudged: true), Evaluation = null };

    /// <summary>Creates the entry for snapshots without a verdict. It must not read as their pass.</summary>
    private static MonitorEntry CreateSkip(
        this MonitorRecord monitor, string reason, MonitorInput[] inputs, DateTimeOffset now)
    {
        var state = monitor.State == MonitorState.Pass ? MonitorState.Pending : monitor.State;
        var entry = monitor.CreateEntry(MonitorEntryKind.Skipped, state, MonitorRules.Shorten(reason), now);
        return entry with { Inputs = inputs };
    }
}
