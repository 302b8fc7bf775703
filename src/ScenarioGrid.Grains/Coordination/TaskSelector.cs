using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>Tasks of one shard that could be assigned together.</summary>
/// <param name="Shard">The shard.</param>
/// <param name="Indices">The indices of the tasks, in ascending order.</param>
/// <param name="Overdue">The assignment that already includes the tasks, or null if they are free.</param>
internal sealed record TaskOffer(OpenShard Shard, int[] Indices, ActiveAssignment? Overdue = null)
{
    /// <summary>True if the silo that holds the tasks has stopped responding, and may have crashed.</summary>
    public bool IsTakeover { get; } = Overdue is { Holder.IsResponsive: false };

    /// <summary>The number of silos that died while they held the task. Such a task is offered alone.</summary>
    public int Deaths => Shard.GetFailures(Indices[0]).Deaths;

    /// <summary>True if the death of the silo that accepts the offer could quarantine its task.</summary>
    /// <remarks>A takeover starts before the death of the previous holder is recorded, so it counts that one too.
    /// </remarks>
    public bool IsSuspect => Deaths + (IsTakeover ? 1 : 0) >= TaskFailures.SuspectDeaths;

    /// <summary>The approximate size of the assignment in a message. The JSON of a case is ASCII.</summary>
    private int Bytes => sizeof(long) * Indices.Length + (Shard.Case?.Request.Length ?? 0);

    /// <summary>Returns the first offers that fit into one response. The silo asks again for the others.</summary>
    public static TaskOffer[] FitIntoResponse(IEnumerable<TaskOffer> offers) =>
        MessageSize.TakeFitting(offers, offer => offer.Bytes);
}

/// <summary>The scheduling policy, which chooses the next tasks for a silo.</summary>
/// <remarks>
/// The verification of cells comes first, so that a faulty silo is found early. Tasks that have failed follow, one per
/// assignment, and then new tasks. The verification of cases comes last, because only the verdict waits for it. A silo
/// for which nothing is left duplicates the overdue tasks of other silos (hedging).
/// </remarks>
internal sealed class TaskSelector(
    ResultLedger ledger, AssignmentTracker tracker, CampaignRecord campaign, CoordinatorServices services)
{
    /// <summary>A task is overdue after this multiple of the longest recent time.</summary>
    private const double DeadlineFactor = 3;
    private const double MinDeadlineSeconds = 3;

    /// <summary>The most silos that compute one task at the same time.</summary>
    private const int MaxHolders = 2;

    /// <summary>The number of shards that may wait for a slow verifier. It bounds the coordinator's memory.</summary>
    private const int MaxUnverifiedShards = 1024;

    /// <summary>The time for which a new coordinator expects every member to call.</summary>
    private static readonly TimeSpan FirstCallWithin = TimeSpan.FromSeconds(10);

    private readonly long _startedAt = services.Time.GetTimestamp();

    /// <summary>The number of free cells that is enough for the request of any silo.</summary>
    public long CellsWanted => 1 + (ledger.Shards.FirstOrDefault() is { } shard
        ? tracker.Silos.Values.Sum(silo => 2L * silo.Workers * GetBatchSize(silo, shard))
        : 0);

    /// <summary>Returns the assignments that a silo could get, best first. No two share a task.</summary>
    /// <param name="silo">The silo.</param>
    /// <param name="mayHedge">False to skip the search for overdue tasks, which visits every assignment.</param>
    public IEnumerable<TaskOffer> FindOffers(SiloSession silo, bool mayHedge = true)
    {
        var capable = FindCapableSilos();

        // If no silo has enough memory, the tasks are attempted so that they end with an error instead of waiting.
        if (tracker.AwaitsSilos || silo.Workers == 0 || (!HasMemory(silo) && capable.Count > 0))
        {
            return [];
        }

        // A case is a single task, so it is not free if it has an assignment.
        var shards = ledger.Shards.Where(shard => (!shard.IsCase || shard.Assignments is []) && shard.HasWork).ToList();
        var failed = shards.Where(shard => shard.Failures.Count > 0)
            .SelectMany(shard => FindFailedTasks(silo, shard, capable))
            .ToLookup(offer => offer.IsSuspect);

        // Another crash quarantines every suspect on its silo, so a silo runs one suspect at a time.
        var suspects = failed[true].ToList();
        var isolated = silo.Assignments.Values.Any(active => active.IsSuspect || active.Granted.IsTakeover) ? 0 : 1;
        bool IsAccepted(TaskOffer offer) => !offer.IsSuspect || !silo.Request!.RefusesSuspects;

        IEnumerable<TaskOffer>[] byPriority =
        [
            shards.Where(shard => !shard.IsCase).SelectMany(shard => FindVerifications(silo, shard)),
            failed[false],
            suspects.Where(IsAccepted).Take(isolated),
            FindFreshTasks(silo, shards),
            shards.Where(shard => shard.IsCase).SelectMany(shard => FindVerifications(silo, shard)),
        ];

        // A silo that has stopped responding may have crashed, so its tasks are isolated like suspects.
        var hedges = mayHedge ? ledger.ShardsWithWork.SelectMany(shard => FindHedges(silo, shard, capable)) : [];
        var takeovers = hedges.Where(offer => offer.IsTakeover && IsAccepted(offer)).Take(isolated - suspects.Count);
        var duplicates = hedges.Where(offer => !offer.IsTakeover);
        return byPriority.SelectMany(offers => offers).Concat(takeovers).Concat(duplicates);
    }

    /// <summary>Gives up the verification that no silo can perform, or that only a slow silo could.</summary>
    public void WaiveVerification()
    {
        var shards = ledger.ShardsWithWork.Where(shard => shard.Record.Unverified.Count > 0).ToList();
        if (shards.Count == 0)
        {
            return;
        }

        var verifiers = FindCapableSilos();
        var isLastWork = ledger.ShardsWithWork.All(shard => shard.Record.Open.Count == 0);
        var idleSeconds = services.Time.GetElapsedTime(tracker.LastResultAt).TotalSeconds;
        foreach (var (position, shard) in shards.Index())
        {
            var verification = shard.Record.Verification;
            var isOverdue = position < shards.Count - MaxUnverifiedShards
                || (isLastWork && idleSeconds > GetDeadlineSeconds(silo: null, shard));

            bool MustWait(int index) => (verification.IsDisputed(index) || !isOverdue)
                && verifiers.Any(silo => verification.CanVerify(silo, index));

            if (shard.Record.Unverified.Indices.Where(index => !MustWait(index)).ToList() is [_, ..] waived)
            {
                ledger.Change(shard, record => record.Verification.Waive(waived));
                AssignmentTracker.DropFinishedTasks([shard]);
            }
        }
    }

    /// <summary>Returns true unless a task has failed on this silo and another silo has yet to try it.</summary>
    private static bool MayAttempt(SiloSession silo, OpenShard shard, int index, List<string> capable)
    {
        var failedOn = shard.GetFailures(index).FailedOn;
        return shard.Record.Done.Contains(index)
            ? shard.Record.Verification.CanVerify(silo.Name, index)
            : !failedOn.Contains(silo.Name) || !capable.Except(failedOn).Any();
    }

    private static IEnumerable<TaskOffer> FindFailedTasks(SiloSession silo, OpenShard shard, List<string> capable) =>
        shard.ExceptAssigned(new CellSet(shard.Failures.Keys)).Indices
            .Where(index => MayAttempt(silo, shard, index, capable))
            .Select(index => new TaskOffer(shard, [index]));

    /// <summary>Returns the tasks that were never attempted. The first cells lead.</summary>
    private IEnumerable<TaskOffer> FindFreshTasks(SiloSession silo, List<OpenShard> shards)
    {
        var first = ledger.FirstCells
            .Select(cell => new TaskOffer(ledger[cell / Shard.Capacity], [ShardRecord.GetIndex(cell)]))
            .Where(offer => offer.Shard.FreshTasks.Contains(offer.Indices[0]));
        return first.Concat(FindOtherFreshTasks(silo, shards));
    }

    /// <summary>Returns the fresh tasks apart from the first cells, in ascending order until near the end.</summary>
    private IEnumerable<TaskOffer> FindOtherFreshTasks(SiloSession silo, List<OpenShard> shards)
    {
        // The shard of a first cell was opened early, but clients read the other cells in ascending order.
        IEnumerable<OpenShard> ordered = ledger.OpenCells > 0 ? shards.OrderBy(shard => shard.Number) : shards;

        IEnumerable<TaskOffer> Find(Func<OpenShard, int, bool> filter) => ordered.SelectMany(shard =>
        {
            var others = shard.FreshTasks.Indices.Where(index => !ledger.IsFirstCell(shard, index));
            return Batch(silo, shard, others.Where(index => filter(shard, index)));
        });

        static bool IsSampled(OpenShard shard, int index) => shard.Record.Verification.Pending.Contains(index);

        // A replica follows its original. Near the end, the sampled cells lead so that their replicas add no round.
        var isNearEnd = ledger.IsVerified && ledger.OpenCells > 0 && ledger.OpenCells <= 2 * CellsWanted;
        return isNearEnd
            ? Find(IsSampled).Concat(Find((shard, index) => !IsSampled(shard, index)))
            : Find((_, _) => true);
    }

    private IEnumerable<TaskOffer> FindVerifications(SiloSession silo, OpenShard shard)
    {
        var unverified = shard.ExceptAssigned(shard.Record.Unverified).Indices;
        return Batch(silo, shard, unverified.Where(index => shard.Record.Verification.CanVerify(silo.Name, index)));
    }

    private IEnumerable<TaskOffer> FindHedges(SiloSession silo, OpenShard shard, List<string> capable)
    {
        var deadline = GetDeadlineSeconds(silo, shard);

        // Most cases end before the shortest deadline even on a slow silo, but each one there delays a whole batch.
        // A silo has missed a deadline only if it has called since. Otherwise it may have crashed.
        bool IsOverdue(ActiveAssignment active) => !active.Holder.IsResponsive
            || (shard.IsCase && active.Holder.ShouldHandOverTo(silo))
            || (services.Time.GetElapsedTime(active.LastProgress) - active.Holder.SinceSeen).TotalSeconds > deadline;

        // Every silo that holds a poison task fails, so holders and earlier failures count against the same limit.
        bool MayHedge(int index) => MayAttempt(silo, shard, index, capable)
            && shard.Assignments.Count(active => active.Remaining.Contains(index))
                < Math.Min(MaxHolders, shard.GetFailures(index).AttemptsLeft);

        foreach (var overdue in shard.Assignments.Where(active => active.Holder != silo && IsOverdue(active)))
        {
            // The holder may have crashed on one of these tasks, so this silo takes only one of them at a time.
            var isHelping = shard.Assignments.Any(
                active => active.Holder == silo && !active.Remaining.IsDisjointFrom(overdue.Remaining));

            // A task that has seen a crash is not duplicated. Another crash would make its copy an unisolated suspect.
            var candidates = overdue.Remaining.Indices.Reverse()
                .Where(index => !overdue.Holder.IsResponsive || shard.GetFailures(index).Deaths == 0);
            if (!isHelping && candidates.FirstOrDefault(MayHedge, -1) is >= 0 and var chosen)
            {
                yield return new TaskOffer(shard, [chosen], overdue);
            }
        }
    }

    private IEnumerable<TaskOffer> Batch(SiloSession silo, OpenShard shard, IEnumerable<int> indices) =>
        indices.ToArray() is [_, ..] tasks
            ? tasks.Chunk(GetBatchSize(silo, shard)).Select(batch => new TaskOffer(shard, batch))
            : [];

    /// <summary>Returns the number of tasks per assignment. It shrinks near the end, so that no worker idles.</summary>
    private int GetBatchSize(SiloSession silo, OpenShard shard)
    {
        var fitting = (silo.Request?.AssignmentSeconds / silo.GetDurations(shard).Mean) ?? 1;
        var workers = tracker.Silos.Values.Sum(session => session.Workers);
        var halfShare = ledger.OpenCells / (2.0 * Math.Max(1, workers));
        return (int)Math.Clamp(Math.Min(fitting, halfShare), 1, Shard.Capacity);
    }

    /// <summary>Returns the longest recent time for a task on a silo or, failing that, on the fastest silo.</summary>
    private double? EstimateSeconds(SiloSession? silo, OpenShard shard) => (shard.Case?.Paths ?? 1)
        * (silo?.GetDurations(shard).Max ?? tracker.Silos.Values.Min(session => session.GetDurations(shard).Max));

    private double GetDeadlineSeconds(SiloSession? silo, OpenShard shard) => EstimateSeconds(silo, shard) is { } seconds
        ? Math.Max(MinDeadlineSeconds, DeadlineFactor * seconds)
        : double.PositiveInfinity;

    private bool HasMemory(SiloSession silo) => silo.Request?.WorkerBytes >= campaign.Size.WorkerBytes;

    /// <summary>Returns the members that take tasks. At the start, every member is expected to.</summary>
    private List<string> FindCapableSilos()
    {
        bool IsCapable(string name) => tracker.Silos.GetValueOrDefault(name) is { Request: not null } silo
            ? silo.Workers > 0 && HasMemory(silo)
            : services.Time.GetElapsedTime(_startedAt) < FirstCallWithin;

        return [.. services.Runtime.ActiveSilos.Except(ledger.FaultySilos).Where(IsCapable)];
    }
}
