namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The division of a campaign's cells into shards. Shards are consecutive ranges, so no list of cells needs to be
/// stored.
/// </summary>
public static class Shard
{
    /// <summary>Number of cells in a full shard.</summary>
    public const int Capacity = 256;

    /// <summary>Returns the number of shards in a campaign with the given number of cells.</summary>
    public static int CountShards(long cells) => (int)((cells + Capacity - 1) / Capacity);

    /// <summary>Returns the first cell of a shard.</summary>
    public static long FirstCell(int shard) => (long)shard * Capacity;

    /// <summary>
    /// Returns the number of cells in one shard of a campaign. The last shard may be smaller than the others.
    /// </summary>
    public static int CountCells(int shard, long cells) => (int)Math.Min(Capacity, cells - FirstCell(shard));
}
