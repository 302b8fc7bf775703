namespace ScenarioGrid.Grains.Contracts;

/// <summary>The progress that a scenario grain has made since its previous report.</summary>
/// <param name="Results">The serialised results of the finished cells, in the order of the assignment.</param>
/// <param name="PathTicks">The number of path-ticks computed.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.WorkReport")]
[Immutable]
internal sealed record WorkReport([property: Id(0)] byte[][] Results, [property: Id(1)] long PathTicks)
{
    /// <summary>
    /// For each partitioned cell, the other silos whose partitions entered its result without verification. Null if no
    /// cell is partitioned.
    /// </summary>
    [Id(2)]
    public IReadOnlyDictionary<long, string[]>? PartitionHosts { get; init; }

    /// <summary>The sources of the stored values that the assignment has used so far, or null.</summary>
    [Id(6)]
    public string[]? ValueSources { get; init; }

    /// <summary>The path-ticks of the cell in progress, including those of earlier reports.</summary>
    [Id(3)]
    public long UnfinishedPathTicks { get; init; }

    /// <summary>True if the grain has given up its cell, which should be divided.</summary>
    [Id(4)]
    public bool IsHandedBack { get; init; }
}
