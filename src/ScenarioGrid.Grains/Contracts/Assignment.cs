namespace ScenarioGrid.Grains.Contracts;

/// <summary>The tasks that one worker computes in sequence: some cells of one shard, or one case.</summary>
/// <param name="Id">A number that is unique on the worker's silo.</param>
/// <param name="Shard">The number of the shard, or the negative key of the case.</param>
/// <param name="Cells">The cell numbers in ascending order. A case has the single cell 0.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.Assignment")]
[Immutable]
internal sealed record Assignment(
    [property: Id(0)] long Id, [property: Id(1)] long Shard, [property: Id(2)] long[] Cells)
{
    /// <summary>The request of a case as JSON. Only the message that grants the assignment carries it.</summary>
    [Id(3)]
    public string? Case { get; init; }

    /// <summary>True if the tasks already have results, which an independent computation must confirm.</summary>
    [Id(4)]
    public bool IsVerification { get; init; }

    /// <summary>The faulty silos, whose stored values must not be used, or null if there are none.</summary>
    [Id(9)]
    public string[]? FaultySilos { get; init; }

    /// <summary>True if the silo that held these tasks before had stopped responding.</summary>
    [Id(5)]
    public bool IsTakeover { get; init; }

    /// <summary>True if the death of the silo could quarantine the task.</summary>
    [Id(6)]
    public bool IsSuspect { get; init; }

    /// <summary>True if the worker should hand back its only cell if that proves expensive, to have it divided.
    /// </summary>
    [Id(7)]
    public bool MayBeDivided { get; init; }

    /// <summary>True if the case was not needed yet when it was granted, so that only an idle worker starts it.
    /// </summary>
    [Id(10)]
    public bool IsGuess { get; init; }
}
