namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The division of a campaign's cells into shards. Shards are consecutive ranges, so no list of cells needs to be
/// stored.
/// </summary>
public static class Shard
{
    /// <summary>Number of cells in a full shard.</summary>
    public const int Cells = 256;

    /// <summary>Returns the number of shards in a campaign with the given number of cells.</summary>
    public static int Of(long cells) => (int)((cells + Cells - 1) / Cells);

    /// <summary>Returns the first cell of a shard.</summary>
    public static long First(int shard) => (long)shard * Cells;

    /// <summary>
    /// Returns the number of cells in one shard of a campaign. The last shard may be smaller than the others.
    /// </summary>
    public static int CellsOf(int shard, long cells) => (int)Math.Min(Cells, cells - First(shard));
}
