using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The record of which silo holds which tasks, and of the crashes and errors that tasks have caused.</summary>
internal sealed class AssignmentTracker(ResultLedger ledger, FencedWriter writer, CoordinatorServices services)
{
    /// <summary>
    /// The time without a call after which a silo loses its tasks although it is still a member, as in a one-way
    /// partition. Orleans evicts a crashed silo sooner.
    /// </summary>
    private static readonly TimeSpan RevokeAfter = TimeSpan.FromSeconds(30);

    private readonly SortedDictionary<string, SiloSession> _silos = new(StringComparer.Ordinal);

    /// <summary>The silos that work on the campaign.</summary>
    public IReadOnlyDictionary<string, SiloSession> Silos => _silos;

    /// <summary>The number of assignments.</summary>
    public int Count => _silos.Values.Sum(silo => silo.Assignments.Count);

    /// <summary>The number of workers. A member that has not called yet is assumed to be like the others.</summary>
    public int Workers
    {
        get
        {
            var known = _silos.Values.Where(silo => silo.Request is not null).ToList();
            var members = services.Runtime.ActiveSilos.Except(ledger.FaultySilos);
            var expected = members.Except(known.Select(silo => silo.Name)).Count();
            return known.Count == 0 ? 0 : known.Sum(silo => silo.Workers) * (known.Count + expected) / known.Count;
        }
    }

    /// <summary>The path-ticks that the running tasks have computed so far.</summary>
    public long UnfinishedPathTicks => _silos.Values.Sum(silo => silo.Request?.UnfinishedPathTicks ?? 0);

    /// <summary>True if the <see cref="ScheduleState"/> must be saved before any silo gets a response.</summary>
    public bool MustSave { get; private set; }

    /// <summary>The timestamp of the latest result, or of the coordinator's start.</summary>
    public long LastResultAt { get; private set; } = services.Time.GetTimestamp();

    /// <summary>True while a silo of the previous coordinator has not yet reported its running tasks.</summary>
    public bool AwaitsSilos => _silos.Values.Any(silo => silo is { Request: null, IsResponsive: true });

    /// <summary>Returns true if a silo gets no tasks and its results are ignored.</summary>
    public bool IsExcluded(string silo) => ledger.FaultySilos.Contains(silo) || services.Runtime.IsDead(silo);

    /// <summary>Continues from the state of the previous coordinator.</summary>
    public async Task RestoreAsync(ScheduleState state)
    {
        await ledger.OpenAsync(state.Shards);
        foreach (var failures in state.Failures)
        {
            ledger[failures.Shard].Failures[failures.Index] = failures;
        }

        foreach (var (name, held) in state.Silos)
        {
            var silo = GetSession(name);
            Array.ForEach(held, assignment => Add(silo, assignment).IsSaved = true);
        }

        DropFinishedTasks(ledger.Shards);
    }

    /// <summary>Returns the state to save, and resets <see cref="MustSave"/>.</summary>
    public ScheduleState TakeState()
    {
        static Assignment[] GetSaved(SiloSession silo) =>
            [.. silo.Assignments.Values.Where(active => active.IsSaved).Select(active => active.Granted)];

        MustSave = false;
        return new ScheduleState
        {
            Silos = _silos.Values.ToDictionary(silo => silo.Name, GetSaved),
            Failures = [.. ledger.Shards.SelectMany(shard => shard.Failures.Values)],
        };
    }

    /// <summary>Matches a silo's assignments with those that it reports. A delayed request is ignored.</summary>
    public async Task ReconcileAsync(TakeRequest request)
    {
        if (IsExcluded(request.Silo) || GetSession(request.Silo).Request?.Sequence >= request.Sequence)
        {
            return;
        }

        var silo = GetSession(request.Silo);
        if (silo.Request is null)
        {
            var running = request.Held.Where(held => !silo.Assignments.ContainsKey(held.Id)).ToList();
            await ledger.OpenAsync(running.Select(held => held.Shard));
            running.ForEach(held => Add(silo, held));
            DropFinishedTasks(ledger.Shards);
        }

        silo.Request = request;
        silo.MarkSeen();
        foreach (var id in silo.Assignments.Keys.Except(request.Held.Select(held => held.Id)).ToList())
        {
            Withdraw(silo.Assignments[id]);
        }
    }

    /// <summary>Gives tasks to a silo in response to its latest request.</summary>
    public Assignment[] Grant(SiloSession silo, IReadOnlyList<TaskOffer> offers)
    {
        const int BitsPerRequest = 16;

        var campaign = writer.Campaign;
        var dividesCells = offers.Count > 0 && DividedCells.AreAllowed(campaign.Cells, Workers);
        string[]? faultySilos = ledger.FaultySilos.Count > 0 ? [.. ledger.FaultySilos] : null;
        var granted = new Assignment[offers.Count];
        foreach (var (position, offer) in offers.Index())
        {
            var (shard, indices, overdue) = offer;
            var id = (silo.Request!.Sequence << BitsPerRequest) + position;
            var isNewCell = !shard.IsCase && !shard.Record.Done.Contains(indices[0]);
            var assignment = new Assignment(id, shard.Number, Array.ConvertAll(indices, shard.GetCell))
            {
                IsVerification = shard.Record.Done.Contains(indices[0]),
                IsTakeover = offer.IsTakeover,
                IsSuspect = offer.IsSuspect,
                IsGuess = shard.IsGuess,
                MayBeDivided = isNewCell && dividesCells && indices.Length == 1,
            };
            var active = Add(silo, assignment);
            if (overdue is not null)
            {
                active.IsSaved = true;
                overdue.IsSaved = true;
                MustSave = true;
            }

            granted[position] = assignment with { Case = shard.Case?.Request, FaultySilos = faultySilos };
        }

        var hedges = offers.Count(offer => offer.Overdue is not null);
        writer.Count(CounterNames.Assignments, offers.Count);
        writer.Count(CounterNames.Guesses, offers.Count(offer => offer.Shard.IsGuess));
        writer.Count(CounterNames.Hedges, hedges);
        GridMeter.Hedges.Add(hedges);
        if (hedges > 0)
        {
            writer.Log($"late: {hedges} assignments of slow workers are also given to {silo.Name}");
        }

        return granted;
    }

    /// <summary>Records the outcomes that a silo has reported.</summary>
    public async Task RecordAsync(string name, TaskOutcome[] outcomes)
    {
        if (IsExcluded(name))
        {
            ledger.Reject(outcomes.Length);
            return;
        }

        await ledger.OpenAsync(outcomes.Select(outcome => outcome.Shard));
        var silo = GetSession(name);
        LastResultAt = services.Time.GetTimestamp();
        foreach (var outcome in outcomes)
        {
            var shard = ledger[outcome.Shard];
            var active = silo.Assignments.GetValueOrDefault(outcome.Assignment);
            active?.LastProgress = LastResultAt;
            ledger.Rate.Add(outcome.Seconds, outcome.PathTicks);
            if (outcome.IsHandedBack)
            {
                RecordHandBack(outcome.Cell, active);
            }
            else if (outcome.Failure is null)
            {
                ledger.Commit(name, outcome);
                shard.Cost = (outcome.Seconds, outcome.Result.Length);

                // The deadline of a case that must be simulated cannot come from those that were only looked up.
                if (!shard.IsCase || outcome is not { PathTicks: 0, Contributors: not null })
                {
                    silo.GetDurations(shard).Add(outcome.Seconds / (shard.Case?.Paths ?? 1));
                }
            }
            else if (active is not null)
            {
                RecordError(active, ShardRecord.GetIndex(outcome.Cell), outcome.Failure);
            }
        }

        DropFinishedTasks(ledger.ChangedShards);
    }

    /// <summary>Frees the tasks of silos that are dead, faulty or unreachable.</summary>
    public void ReclaimLostTasks()
    {
        var lostSilos = _silos.Values.Where(silo => IsExcluded(silo.Name) || silo.SinceSeen > RevokeAfter).ToList();
        var lost = lostSilos.SelectMany(silo => silo.Assignments.Values).ToList();
        foreach (var silo in lostSilos)
        {
            _silos.Remove(silo.Name);
            MustSave = true;
            if (silo.Assignments.Values.Sum(active => active.Remaining.Count) is > 0 and var tasks)
            {
                writer.Log($"lost: {tasks} tasks of {silo.Name} are free again");
            }
        }

        // Every dead holder counts, because a poison task crashes all silos that run a copy of it.
        var blamed = new HashSet<(string Silo, long Shard, int Index)>();
        foreach (var active in lost.Where(active => services.Runtime.IsDead(active.Holder.Name)))
        {
            foreach (var index in active.Remaining.Indices)
            {
                if (blamed.Add((active.Holder.Name, active.Shard.Number, index)))
                {
                    RecordDeath(active, index);
                }
            }
        }

        lost.ForEach(Remove);
        writer.Count(CounterNames.Lost, lost.Count);
        writer.Count(CounterNames.LostGuesses, lost.Count(active => active.IsGuess));
        DropFinishedTasks(ledger.ChangedShards);
    }

    /// <summary>Frees the tasks of an assignment. Its silo stops working on it after the next response.</summary>
    public void Withdraw(ActiveAssignment active)
    {
        MustSave |= active.IsSaved;
        Remove(active);
    }

    /// <summary>Restarts all deadlines, after a time in which the coordinator itself could not respond.</summary>
    public void RestartDeadlines()
    {
        LastResultAt = services.Time.GetTimestamp();
        foreach (var silo in _silos.Values)
        {
            silo.MarkSeen();
            foreach (var active in silo.Assignments.Values)
            {
                active.LastProgress = LastResultAt;
            }
        }
    }

    /// <summary>Removes the tasks that need no further result from assignments and failure histories.</summary>
    public static void DropFinishedTasks(IEnumerable<OpenShard> shards)
    {
        foreach (var shard in shards)
        {
            var record = shard.Record;
            foreach (var index in shard.Failures.Keys.Where(record.Done.Contains).ToList())
            {
                shard.Failures.Remove(index);
            }

            foreach (var active in shard.Assignments.ToList())
            {
                bool CanVerify(int index) => record.Verification.CanVerify(active.Holder.Name, index);

                active.Remaining = active.Granted.IsVerification
                    ? new CellSet(active.Remaining.Indices.Where(CanVerify))
                    : active.Remaining.Except(record.Done);
                if (active.Remaining.Count == 0)
                {
                    Remove(active);
                }
            }
        }
    }

    private static void Remove(ActiveAssignment active)
    {
        active.Holder.Assignments.Remove(active.Granted.Id);
        active.Shard.Assignments.Remove(active);
    }

    private ActiveAssignment Add(SiloSession silo, Assignment assignment)
    {
        var active = new ActiveAssignment(assignment, silo, ledger[assignment.Shard])
        {
            LastProgress = services.Time.GetTimestamp(),
        };
        active.IsSaved = silo.Name == services.Silo.Name || active.HasSeenDeath;
        MustSave |= active.IsSaved;
        silo.Assignments[assignment.Id] = active;
        active.Shard.Assignments.Add(active);
        return active;
    }

    private SiloSession GetSession(string name)
    {
        if (!_silos.TryGetValue(name, out var silo))
        {
            silo = new SiloSession(name, services.Time);
            _silos[name] = silo;
            MustSave = true;
        }

        return silo;
    }

    private void RecordHandBack(long cell, ActiveAssignment? active)
    {
        ledger.Division.AddCell(cell);
        if (active is not null)
        {
            Withdraw(active);
        }
    }

    private void RecordError(ActiveAssignment active, int index, string error)
    {
        var failures = active.Shard.GetFailures(index);
        Remove(active);
        RecordFailure(active, failures with { FailedOn = [.. failures.FailedOn, active.Holder.Name] }, error);
    }

    private void RecordDeath(ActiveAssignment active, int index)
    {
        var failures = active.Shard.GetFailures(index);
        RecordFailure(
            active, failures with { Deaths = failures.Deaths + 1 },
            $"SILO_DEATH: {TaskFailures.MaxDeaths} silos died while computing this task");
    }

    private void RecordFailure(ActiveAssignment active, TaskFailures failures, string error)
    {
        var shard = active.Shard;
        MustSave = true;
        if (shard.Record.Done.Contains(failures.Index))
        {
            // A silo that has failed to verify a task does not get it again.
            ledger.Change(shard, record => record.Verification.RecordFailure(failures.Index, active.Holder.Name));
        }
        else if (failures.AttemptsLeft <= 0)
        {
            ledger.Quarantine(shard, failures.Index, error);
        }
        else
        {
            shard.Failures[failures.Index] = failures;
        }
    }
}
