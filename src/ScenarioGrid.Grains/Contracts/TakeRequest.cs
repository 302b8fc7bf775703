namespace ScenarioGrid.Grains.Contracts;

/// <summary>A silo's request for tasks.</summary>
/// <param name="Silo">The silo's name.</param>
/// <param name="Sequence">A number that increases with every request of the silo.</param>
/// <param name="FreeWorkers">The largest number of assignments to grant. It may be 0.</param>
/// <param name="Held">
/// The assignments that the silo is computing or has not finished reporting. Any other is free again. A new coordinator
/// learns from this list which tasks are running.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.TakeRequest")]
[Immutable]
internal sealed record TakeRequest(
    [property: Id(0)] string Silo, [property: Id(1)] long Sequence, [property: Id(2)] int FreeWorkers,
    [property: Id(3)] Assignment[] Held)
{
    /// <summary>The number of the silo's workers, or 0 if it is draining.</summary>
    [Id(4)]
    public int Workers { get; init; }

    /// <summary>The memory that each worker may use, in bytes.</summary>
    [Id(5)]
    public long WorkerBytes { get; init; }

    /// <summary>True to delay the response, by at most a second, until tasks are ready for this silo.</summary>
    [Id(6)]
    public bool WaitsForTasks { get; init; }

    /// <summary>The time that an assignment of several cells should take, in seconds.</summary>
    [Id(7)]
    public double AssignmentSeconds { get; init; }

    /// <summary>The path-ticks of the tasks in progress.</summary>
    [Id(8)]
    public long UnfinishedPathTicks { get; init; }

    /// <summary>True if the silo must get no suspect, because it may be running one of any campaign.</summary>
    [Id(9)]
    public bool RefusesSuspects { get; init; }

    /// <summary>The workers that no other campaign wants. Guesses may fill those that have no assignment.</summary>
    [Id(10)]
    public int SpareWorkers { get; init; }
}
