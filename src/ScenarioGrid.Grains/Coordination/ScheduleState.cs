using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The part of a coordinator's schedule that its successor needs. It is kept in grain storage.</summary>
/// <remarks>It counts the crashes that a task causes, even if the coordinator dies with it. It holds no results.
/// </remarks>
[GenerateSerializer]
[Alias("ScenarioGrid.ScheduleState")]
internal sealed class ScheduleState
{
    /// <summary>The silos that work on the campaign, each with those of its assignments that are saved.</summary>
    [Id(0)]
    public Dictionary<string, Assignment[]> Silos { get; set; } = [];

    /// <summary>The failure histories of the open tasks.</summary>
    [Id(1)]
    public TaskFailures[] Failures { get; set; } = [];

    /// <summary>The shards to which this state refers.</summary>
    public IEnumerable<long> Shards => Silos.Values.SelectMany(held => held).Select(assignment => assignment.Shard)
        .Concat(Failures.Select(failures => failures.Shard));
}

/// <summary>The failure history of a task.</summary>
/// <param name="Shard">The task's shard.</param>
/// <param name="Index">The task's index in the shard.</param>
/// <param name="Deaths">The number of silos that died while they held the task.</param>
/// <param name="FailedOn">The silo of each attempt in which the engine failed.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.TaskFailures")]
[Immutable]
internal sealed record TaskFailures(
    [property: Id(0)] long Shard, [property: Id(1)] int Index, [property: Id(2)] int Deaths,
    [property: Id(3)] string[] FailedOn)
{
    /// <summary>The number of silo deaths after which a task is quarantined.</summary>
    public const int MaxDeaths = 3;

    /// <summary>The number of deaths after which a task must run in isolation.</summary>
    public const int SuspectDeaths = MaxDeaths - 1;

    /// <summary>The number of engine errors after which a task is quarantined.</summary>
    public const int MaxErrors = 3;

    /// <summary>True if another death of a silo would quarantine the task.</summary>
    public bool IsSuspect => Deaths >= SuspectDeaths;

    /// <summary>The smallest number of further failures after which the task is quarantined.</summary>
    public int AttemptsLeft => Math.Min(MaxDeaths - Deaths, MaxErrors - FailedOn.Length);
}
