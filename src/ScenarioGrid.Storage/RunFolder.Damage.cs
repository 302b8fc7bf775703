using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <content>What is read back is held against what was written.</content>
public sealed partial class RunFolder
{
    private readonly HashSet<int> _damaged = [];

    /// <summary>The files of a table of the run, cells or series, each as it was written.</summary>
    /// <exception cref="RunFolderException">One is damaged.</exception>
    public IReadOnlyList<string> Files(string table)
    {
        var folder = Path.Combine(FullPath, table);
        string[] files = Directory.Exists(folder) ? Directory.GetFiles(folder, "part-*.parquet") : [];
        Array.ForEach(files, CheckFile);
        return files;
    }

    /// <summary>Holds the hash of all results against the one that was written when the run was completed.</summary>
    /// <exception cref="RunFolderException">They differ.</exception>
    public void CheckHash(string hash)
    {
        if (_manifest is { State: "completed", ResultHash: { } written } && written != hash)
        {
            throw Damaged(FullPath, $"its results hash to {hash[..16]}, those that were written to {written}");
        }
    }

    /// <summary>Results that are whole one by one may still not be those of the run. Nobody knows which are wrong
    /// then, so that to mend them is to compute all again.</summary>
    private void CheckAll(bool isMended)
    {
        try
        {
            CheckHash(ResultHash);
        }
        catch (RunFolderException) when (isMended)
        {
            if (Count == _grid.Count)
            {
                _damaged.UnionWith(Enumerable.Range(0, Shards));
                _index.Clear();
            }
        }
    }

    private async Task<IReadOnlyList<CellResult>> ReadPartAsync(int shard)
    {
        try
        {
            var results = await _table.ReadAsync(ShardFiles.GetPartPath(shard));
            return results.Select(r => r.Cell).SequenceEqual(
                Enumerable.Range(0, CellsOf(shard)).Select(i => First(shard) + i))
                ? results
                : throw new InvalidDataException("it has other cells");
        }
        catch (InvalidDataException e)
        {
            throw Damaged(ShardFiles.GetPartPath(shard), e.Message);
        }
    }

    private void CheckFile(string file)
    {
        try
        {
            ChecksummedParquet.Read(file);
        }
        catch (InvalidDataException e)
        {
            throw Damaged(file, e.Message);
        }
    }

    /// <summary>Says what is damaged, and how to get it again.</summary>
    private RunFolderException Damaged(string path, string why) => new($"{path} is cut short or damaged ({why}); "
        + (_manifest.Cluster is { } cluster
            ? $"fetch it again with: scenariogrid show {Id} --cluster {cluster}"
            : $"compute it again with: scenariogrid resume {Id}"));
}
