namespace ScenarioGrid.Grains.JobStore;

/// <summary>The outcome of committing a batch of results.</summary>
/// <param name="Stored">Number of new results.</param>
/// <param name="Repeated">Number of results that were already stored with the same hash.</param>
/// <param name="Stale">Number of results rejected because the worker no longer holds a lease on their cells.</param>
/// <param name="Conflicts">Number of results that differ from the stored ones.</param>
/// <param name="IsLive">True if the lease is still valid, so that the worker may continue.</param>
/// <param name="IsComplete">True if every cell of the shard has a result.</param>
internal readonly record struct CommitSummary(
    int Stored, int Repeated, int Stale, int Conflicts, bool IsLive, bool IsComplete);
