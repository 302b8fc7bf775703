namespace ScenarioGrid.Grains.Contracts;

/// <summary>A set of cells assigned to one worker.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="Shard">The shard that contains the cells.</param>
/// <param name="Token">
/// The fencing token. It increases with every lease of the shard, and each commit must present it.
/// </param>
/// <param name="Attempt">
/// The attempt number. It increases when the same cells are leased again, so that a new attempt never reuses the grain
/// activations of an old one.
/// </param>
/// <param name="Cells">The cell numbers.</param>
/// <param name="IsHedge">
/// True for a hedged lease, which gives the cells of a slow worker to a second worker as well.
/// </param>
/// <param name="ContentHash">
/// Hash of the submission. It distinguishes this campaign from an earlier one with the same id.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.Lease")]
[Immutable]
public sealed record Lease(
    [property: Id(0)] string Campaign, [property: Id(1)] int Shard, [property: Id(2)] long Token,
    [property: Id(3)] int Attempt, [property: Id(4)] long[] Cells, [property: Id(5)] bool IsHedge = false,
    [property: Id(6)] string ContentHash = "")
{
    /// <summary>True if the cells already have results, which must be checked by an independent computation.</summary>
    [Id(16)]
    public bool IsVerification { get; init; }
}

/// <summary>The serialised results of finished cells, and the number of path-ticks spent on them.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.ResultBatch")]
[Immutable]
public sealed record ResultBatch([property: Id(0)] byte[][] Results, [property: Id(1)] long PathTicks)
{
    public static ResultBatch Empty { get; } = new([], 0);

    /// <summary>
    /// For each partitioned cell, the other silos whose partitions entered its result without verification. Null if no
    /// cell is partitioned.
    /// </summary>
    [Id(16)]
    public IReadOnlyDictionary<long, string[]>? PartitionHosts { get; init; }
}

/// <summary>The progress that a scenario grain has made since its previous report.</summary>
/// <param name="Finished">The results of the cells that were finished.</param>
/// <param name="Cell">The cell in progress, or -1 if there is none.</param>
/// <param name="IsDone">True if all cells of the lease are finished.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.WorkReport")]
[Immutable]
public sealed record WorkReport(
    [property: Id(0)] ResultBatch Finished, [property: Id(1)] long Cell, [property: Id(2)] bool IsDone);
