namespace ScenarioGrid.Runs;

/// <summary>The files of a run's shards: a journal while a shard is incomplete, then a Parquet part.</summary>
/// <param name="runPath">The run's folder.</param>
/// <param name="cells">The number of cells of the run.</param>
internal sealed class ShardFiles(string runPath, long cells)
{
    /// <summary>The number of shards.</summary>
    public int Count => CountShards(cells);

    /// <summary>The folder that contains the journals.</summary>
    public string JournalFolder => Path.Combine(runPath, "journal");

    /// <summary>The folder that contains the parts.</summary>
    public string PartFolder => Path.Combine(runPath, "cells");

    /// <summary>Returns the path of a shard's journal.</summary>
    public string GetJournalPath(int shard) => Path.Combine(JournalFolder, $"shard-{shard}.journal");

    /// <summary>Returns the path of a shard's part.</summary>
    public string GetPartPath(int shard) => Path.Combine(PartFolder, $"part-{shard}.parquet");

    /// <summary>Returns the shards that have a journal.</summary>
    public IEnumerable<int> FindJournals() => FindShards(JournalFolder, "shard-", ".journal");

    /// <summary>Returns the shards that have a part.</summary>
    public IEnumerable<int> FindParts() => FindShards(PartFolder, "part-", ".parquet");

    /// <summary>Deletes a shard's journal if it exists.</summary>
    public void DeleteJournal(int shard)
    {
        if (File.Exists(GetJournalPath(shard)))
        {
            SharingRetry.Run(() => File.Delete(GetJournalPath(shard)));
        }
    }

    /// <summary>Returns the number of shards of a number of cells.</summary>
    public static int CountShards(long cells) => (int)((cells + RunFolder.CellsPerShard - 1) / RunFolder.CellsPerShard);

    /// <summary>Returns the number of cells in a shard.</summary>
    public int CountCells(int shard) =>
        (int)Math.Min(RunFolder.CellsPerShard, cells - (long)shard * RunFolder.CellsPerShard);

    /// <summary>Counts the cells that have a result. It reads only the journals.</summary>
    public long CountResults()
    {
        // Read the journals first, because a running process may replace a journal with a Parquet file meanwhile.
        var counts = FindJournals().ToDictionary(
            shard => shard, shard => Journal.Read(GetJournalPath(shard)).Results.DistinctBy(r => r.Cell).Count());
        foreach (var shard in FindParts())
        {
            counts[shard] = CountCells(shard);
        }

        return counts.Values.Sum(count => (long)count);
    }

    private static string[] ListFiles(string folder, string pattern)
    {
        try
        {
            return Directory.Exists(folder) ? Directory.GetFiles(folder, pattern) : [];
        }
        catch (DirectoryNotFoundException)
        {
            // The run has just completed and deleted its journals.
            return [];
        }
    }

    private IEnumerable<int> FindShards(string folder, string prefix, string suffix)
    {
        foreach (var file in ListFiles(folder, prefix + "*" + suffix))
        {
            if (int.TryParse(Path.GetFileName(file)[prefix.Length..^suffix.Length], out var shard) && shard < Count)
            {
                yield return shard;
            }
        }
    }
}
