using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>An assignment that a silo holds, as its coordinator tracks it.</summary>
internal sealed class ActiveAssignment(Assignment granted, SiloSession holder, OpenShard shard)
{
    public Assignment Granted => granted;

    public SiloSession Holder => holder;

    public OpenShard Shard => shard;

    /// <summary>The indices of the tasks that still need this silo's result.</summary>
    public CellSet Remaining { get; set; } = new(granted.Cells.Select(ShardRecord.GetIndex));

    /// <summary>The timestamp of the grant or of the latest result.</summary>
    public long LastProgress { get; set; }

    /// <summary>True if the assignment is saved, because the coordinator might not survive to count its crash.
    /// </summary>
    public bool IsSaved { get; set; }

    /// <summary>True if the case was granted as a guess, and is still not needed.</summary>
    public bool IsGuess => granted.IsGuess && !shard.HasWork;

    /// <summary>True if a silo has died before while it held one of these tasks.</summary>
    public bool HasSeenDeath => Failures.Any(failures => failures.Deaths > 0);

    /// <summary>True if the death of the holder would quarantine one of these tasks.</summary>
    public bool IsSuspect => Failures.Any(failures => failures.IsSuspect);

    private IEnumerable<TaskFailures> Failures =>
        shard.Failures.Count == 0 ? [] : Remaining.Indices.Select(shard.GetFailures);
}
