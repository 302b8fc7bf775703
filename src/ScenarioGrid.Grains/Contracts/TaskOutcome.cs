namespace ScenarioGrid.Grains.Contracts;

/// <summary>The result of one task, or the failure of an attempt to compute it.</summary>
/// <param name="Assignment">The id of the assignment.</param>
/// <param name="Shard">The number of the shard, or the negative key of the case.</param>
/// <param name="Cell">The cell number.</param>
/// <param name="Result">
/// The serialised result, followed by any values of its paths. It is empty without a result, and after an upload.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.TaskOutcome")]
[Immutable]
internal sealed record TaskOutcome(
    [property: Id(0)] long Assignment, [property: Id(1)] long Shard, [property: Id(2)] long Cell,
    [property: Id(3)] byte[] Result)
{
    /// <summary>The time that the task took, in seconds.</summary>
    [Id(4)]
    public double Seconds { get; init; }

    /// <summary>The path-ticks of the task. Of tasks that end in the same time slice, the first has all.</summary>
    [Id(5)]
    public long PathTicks { get; init; }

    /// <summary>The error of the engine, which ends the assignment, or null if there is a result.</summary>
    [Id(6)]
    public string? Failure { get; init; }

    /// <summary>The silos whose partitions, ranges or stored values entered the result unverified, or null.</summary>
    [Id(7)]
    public string[]? Contributors { get; init; }

    /// <summary>The hash of the result if it was sent with <see cref="ICampaignGrain.Upload"/>.</summary>
    [Id(8)]
    public ulong? UploadHash { get; init; }

    /// <summary>True if the cell has no result because it should be divided. The work was its first time slice.
    /// </summary>
    [Id(9)]
    public bool IsHandedBack { get; init; }
}
