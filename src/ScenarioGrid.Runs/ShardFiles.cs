namespace ScenarioGrid.Runs;

/// <summary>The files of a run's shards: a journal while a shard is incomplete, then a Parquet part.</summary>
/// <param name="runPath">The run's folder.</param>
/// <param name="shards">The number of shards of the run.</param>
internal sealed class ShardFiles(string runPath, int shards)
{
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
            if (int.TryParse(Path.GetFileName(file)[prefix.Length..^suffix.Length], out var shard) && shard < shards)
            {
                yield return shard;
            }
        }
    }
}
