using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>A shard that the coordinator holds in memory, with the tasks of it that are assigned.</summary>
/// <param name="number">The number of the shard, or the negative key of the case.</param>
/// <param name="record">The state that is stored.</param>
internal sealed class OpenShard(long number, ShardRecord record)
{
    /// <summary>The number of the shard, or the negative key of the case.</summary>
    public long Number => number;

    /// <summary>The state that is stored. It must be changed only through <see cref="ResultLedger"/>.</summary>
    public ShardRecord Record => record;

    /// <summary>True if the shard's only task is a case, or a range of its paths.</summary>
    public bool IsCase => number < 0;

    /// <summary>True if the shard's only task is a range of a divided cell.</summary>
    public bool IsRangeOfCell => Case is { IsRange: true, Step: TaskProgress.Sweep };

    /// <summary>The case, or null for cells and for a case that this coordinator has not asked for yet.</summary>
    public CaseTask? Case { get; set; }

    /// <summary>True if only a guess has asked for the case. The campaign does not wait for it.</summary>
    public bool IsGuess => Case is { Guess: not null };

    /// <summary>True while a guess that has asked for the case keeps it in memory.</summary>
    public bool IsPinned { get; set; }

    /// <summary>The time that a worker took for the case and the size of its result, or zeros.</summary>
    public (double Seconds, int Bytes) Cost { get; set; }

    /// <summary>The result of the case, once it was computed or read.</summary>
    public CellResult? CaseResult { get; set; }

    /// <summary>True if the campaign waits for a task of this shard or for its verification.</summary>
    public bool HasWork => !record.IsComplete && (!IsCase || Case is { Guess: null });

    /// <summary>The assignments that include unfinished tasks of this shard, oldest first.</summary>
    public List<ActiveAssignment> Assignments { get; } = [];

    /// <summary>The failure history of the open tasks that have one, by index.</summary>
    public SortedDictionary<int, TaskFailures> Failures { get; } = [];

    /// <summary>The cells that the coordinator is joining from ranges. No worker gets them.</summary>
    public CellSet Divided { get; } = new();

    /// <summary>The open tasks that have never failed and that no worker holds.</summary>
    public CellSet FreshTasks => ExceptAssigned(record.Open).Except(new CellSet(Failures.Keys));

    /// <summary>Returns the cell number of a task. A case is cell 0 of a campaign of its own.</summary>
    public long GetCell(int index) => Math.Max(0, number) * Shard.Capacity + index;

    /// <summary>Returns the name of a task for the campaign's log.</summary>
    public string Describe(int index) => IsCase ? $"case {number:x16}" : $"cell {GetCell(index)}";

    /// <summary>Returns the failure history of a task.</summary>
    public TaskFailures GetFailures(int index) =>
        Failures.GetValueOrDefault(index) ?? new TaskFailures(number, index, Deaths: 0, FailedOn: []);

    /// <summary>Returns those of the given tasks that neither a worker nor the coordinator holds.</summary>
    public CellSet ExceptAssigned(CellSet tasks)
    {
        var assigned = new CellSet(Divided.Indices);
        Assignments.ForEach(assignment => assigned.Add(assignment.Remaining));
        return tasks.Except(assigned);
    }
}
