namespace ScenarioGrid.Client.Contracts;

/// <summary>A page of a shard's results, as compressed batches (<see cref="PackedResults"/>).</summary>
/// <param name="Batches">The compressed batches.</param>
/// <param name="Next">The position at which the next page starts.</param>
/// <param name="IsComplete">
/// True if this page and the earlier ones contain a result for every cell of the shard.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.ShardPage")]
[Immutable]
public sealed record ShardPage(
    [property: Id(0)] byte[][] Batches, [property: Id(1)] long Next, [property: Id(2)] bool IsComplete);
