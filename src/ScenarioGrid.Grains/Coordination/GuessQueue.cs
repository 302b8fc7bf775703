using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The cases that guesses have asked for, and the policy that lets idle workers simulate them.</summary>
/// <remarks>
/// A guess is stored like any other case, so the decision finds it by its key. Until then it is neither hedged nor
/// repeated after a failure, and nothing waits for it or for its verification.
/// </remarks>
internal sealed class GuessQueue(ResultLedger ledger, AssignmentTracker tracker, FencedWriter writer, TimeProvider time)
{
    /// <summary>The work that guesses may waste or risk, as a share of the work that was needed so far.</summary>
    private const double MaxWaste = 0.4;

    /// <summary>The size of the results that may wait in memory for the decision.</summary>
    private const long MaxHeldBytes = 16 << 20;

    private readonly OrderedDictionary<long, Entry> _entries = [];
    private double _wastedSeconds;

    /// <summary>Guessing stops at the first sign of a crash, because an unneeded case may be its cause.</summary>
    private bool IsSafe => writer.GetCounter(CounterNames.LostGuesses) == 0
        && tracker.Silos.Values.All(silo => silo is { Request: not null, IsResponsive: true })
        && ledger.Shards.All(shard => shard.Failures.Count == 0);

    /// <summary>Adds a case whose shard is open.</summary>
    public async Task AddAsync(CaseTask task)
    {
        await ledger.AddGuessAsync(task);
        _entries.TryAdd(task.Key, new Entry(ledger[task.Key], []));
        _entries[task.Key].Tasks.Add(task);
        ledger[task.Key].IsPinned = true;
    }

    /// <summary>Returns the guesses that a silo could start on a number of idle workers, the likely ones first.
    /// </summary>
    public List<TaskOffer> FindOffers(SiloSession silo, int workers)
    {
        var hasMemory = silo.Request!.WorkerBytes >= writer.Campaign.Size.WorkerBytes;
        if (workers <= 0 || _entries.Count == 0 || !hasMemory || silo.Request.RefusesSuspects || !IsSafe)
        {
            return [];
        }

        var guesses = _entries.Values.Where(entry => entry.Shard.IsGuess).ToList();
        var neededSeconds = ledger.Rate.Seconds - _wastedSeconds - guesses.Sum(entry => entry.Shard.Cost.Seconds);
        var budget = MaxWaste * Math.Max(0, neededSeconds) - _wastedSeconds;
        if (budget < 0 || guesses.Sum(entry => (long)entry.Shard.Cost.Bytes) > MaxHeldBytes)
        {
            return [];
        }

        var byIsLikely = guesses.ToLookup(entry => entry.IsLikely);
        budget -= byIsLikely[false].Where(entry => !entry.IsFree).Sum(GetSeconds);
        var affordable = byIsLikely[false].Where(entry => entry.IsWanted)
            .TakeWhile(entry => (budget -= GetSeconds(entry)) >= 0);

        // A replica that began only when the decision takes the result would add a round at its end.
        var likely = byIsLikely[true].Where(entry => entry.IsWanted || entry.AwaitsReplicaOn(silo));
        var chosen = likely.Concat(affordable).Take(workers);
        return [.. chosen.Select(entry => new TaskOffer(entry.Shard, [0]))];
    }

    /// <summary>Withdraws the latest guesses if needed cases find no idle worker.</summary>
    public void GiveWay()
    {
        var running = tracker.Silos.Values.SelectMany(silo => silo.Assignments.Values).Where(a => a.IsGuess).ToList();
        if (running.Count > 0)
        {
            var waiting = ledger.ShardsWithWork.Sum(shard => shard.FreshTasks.Count);
            var lacking = waiting - (tracker.Workers - tracker.Count);
            running.OrderByDescending(active => active.LastProgress).Take(lacking).ToList().ForEach(Withdraw);
        }
    }

    /// <summary>Hands over the results that have arrived, and drops the cases that no guess wants any longer.</summary>
    public void Deliver()
    {
        for (var position = _entries.Count - 1; position >= 0; position--)
        {
            var (shard, tasks) = _entries.GetAt(position).Value;
            tasks.RemoveAll(task => task.Guess!.Withdrawn.IsCancellationRequested);
            var hasEnded = shard.Record.Done.Count > 0 || shard.Case is null;
            if (hasEnded)
            {
                tasks.ForEach(task => Complete(task, shard));
            }

            if (tasks.Count == 0 || (hasEnded && !shard.IsGuess))
            {
                _wastedSeconds += shard.IsGuess ? shard.Cost.Seconds : 0;
                shard.Assignments.FindAll(active => active.IsGuess).ForEach(Withdraw);
                shard.IsPinned = false;
                _entries.RemoveAt(position);
            }
        }
    }

    private static void Complete(CaseTask task, OpenShard shard) => _ = shard.CaseResult is { } result
        ? task.Result.TrySetResult(result)
        : task.Result.TrySetCanceled();

    private double GetSeconds(Entry entry) => entry.Shard.Record.Done.Count > 0
        ? entry.Shard.Cost.Seconds
        : entry.Tasks[0].PathTicks * ledger.Rate.SecondsPerPathTick;

    private void Withdraw(ActiveAssignment active)
    {
        _wastedSeconds += time.GetElapsedTime(active.LastProgress).TotalSeconds;
        tracker.Withdraw(active);
    }

    /// <summary>A case, and the tasks of the guesses that have asked for it.</summary>
    private sealed record Entry(OpenShard Shard, List<CaseTask> Tasks)
    {
        public bool IsLikely => Tasks.Exists(task => task.Guess!.Chance == Chance.Likely);

        public bool IsFree => Shard.Assignments.Count == 0 && Shard.Record.Done.Count == 0;

        public bool IsWanted => IsFree && Tasks.Exists(task => !task.Guess!.Withdrawn.IsCancellationRequested);

        public bool AwaitsReplicaOn(SiloSession silo) => Shard.Assignments.Count == 0
            && Shard.Record.Unverified.Count > 0 && Shard.Record.Verification.CanVerify(silo.Name, 0);
    }
}
