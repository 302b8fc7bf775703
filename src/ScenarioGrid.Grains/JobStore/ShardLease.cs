namespace ScenarioGrid.Grains.JobStore;

/// <summary>A worker's lease on some cells of a shard, as stored in the shard record.</summary>
/// <param name="Token">The fencing token. It increases with every lease of the shard and never repeats.</param>
/// <param name="Attempt">Number of earlier attempts at these cells.</param>
/// <param name="Silo">Name of the worker's silo: its address and a number that changes at every restart.</param>
/// <param name="Slot">The worker's number on that silo.</param>
/// <param name="TakenMs">Time at which the lease was granted, by the store's clock.</param>
/// <param name="IsHedge">True for a hedged lease, which duplicates the cells of another lease.</param>
/// <param name="Cells">The indices of the cells in the shard.</param>
public sealed record ShardLease(
    long Token, int Attempt, string Silo, int Slot, long TakenMs, bool IsHedge, CellSet Cells)
{
    public void Write(BinaryWriter writer)
    {
        writer.Write(Token);
        writer.Write(Attempt);
        writer.Write(Silo);
        writer.Write(Slot);
        writer.Write(TakenMs);
        writer.Write(IsHedge);
        Cells.Write(writer);
    }

    public static ShardLease Read(BinaryReader reader) => new(
        reader.ReadInt64(), reader.ReadInt32(), reader.ReadString(), reader.ReadInt32(), reader.ReadInt64(),
        reader.ReadBoolean(), CellSet.Read(reader));
}

/// <summary>The failure history of a cell.</summary>
/// <param name="Attempts">Number of leases that ended without a result for the cell.</param>
/// <param name="Deaths">Number of silos that died while computing the cell.</param>
/// <param name="Errors">Number of times that the engine failed on the cell.</param>
/// <param name="LastDeadSilo">The silo that most recently died while computing the cell, or null.</param>
/// <param name="FailedOn">The silos on which the engine failed, or null if there are none.</param>
internal readonly record struct CellFailures(
    int Attempts, int Deaths, int Errors, string? LastDeadSilo, IReadOnlyList<string>? FailedOn = null)
{
    /// <summary>
    /// Returns the history after a silo died while computing the cell. If the previous silo has since recovered, the
    /// new death replaces that one in the count.
    /// </summary>
    /// <param name="silo">The silo that died.</param>
    /// <param name="hasRecovered">Returns true if a silo that was unresponsive has since sent a heartbeat.</param>
    public CellFailures AfterDeath(string silo, Func<string, bool> hasRecovered) => this with
    {
        Deaths = LastDeadSilo is { } earlier && hasRecovered(earlier) ? Deaths : Deaths + 1,
        LastDeadSilo = silo,
    };

    /// <summary>Returns the history after the engine failed on the cell on a silo.</summary>
    public CellFailures AfterError(string silo) => this with
    {
        Attempts = Attempts + 1, Errors = Errors + 1, FailedOn = [.. (FailedOn ?? []).Append(silo).Distinct()],
    };
}

/// <summary>A worker's request for a lease on cells of a shard.</summary>
/// <param name="Silo">Name of the worker's silo.</param>
/// <param name="Slot">The worker's number on that silo.</param>
/// <param name="MaxCells">Maximum number of cells to lease.</param>
/// <param name="OtherSilos">The other silos that could compute the campaign, or null if they are not known.</param>
internal readonly record struct LeaseRequest(
    string Silo, int Slot, int MaxCells, IReadOnlyList<string>? OtherSilos = null);

/// <summary>The state of the worker that holds a lease.</summary>
public enum LeaseHolderState
{
    /// <summary>The worker's silo is sending heartbeats.</summary>
    Alive,

    /// <summary>
    /// The worker's silo has missed heartbeats, or the worker is much slower than others. The cells may also be leased
    /// to a second worker.
    /// </summary>
    Suspected,

    /// <summary>
    /// The silo is alive or has shut down cleanly, but is not working on the lease. The lease is revoked and no failure
    /// is recorded.
    /// </summary>
    Idle,

    /// <summary>The worker's silo is considered dead, so the lease is revoked.</summary>
    Dead,
}
