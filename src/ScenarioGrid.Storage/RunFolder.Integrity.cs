using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <content>Integrity checks of the stored results.</content>
public sealed partial class RunFolder
{
    private readonly HashSet<int> _damaged = [];

    /// <summary>Returns the files of one of the run's tables, after verifying their checksums.</summary>
    /// <exception cref="RunFolderException">A file is damaged.</exception>
    public IReadOnlyList<string> Files(string table)
    {
        var folder = Path.Combine(FullPath, table);
        string[] files = Directory.Exists(folder) ? Directory.GetFiles(folder, "part-*.parquet") : [];
        Array.ForEach(files, CheckFile);
        return files;
    }

    /// <summary>Compares the hash of all results with the one recorded when the run completed.</summary>
    /// <exception cref="RunFolderException">They differ.</exception>
    public void CheckHash(string hash)
    {
        if (_manifest is { State: "completed", ResultHash: { } written } && written != hash)
        {
            throw CreateDamageError(
                FullPath, $"its results have the hash {hash[..16]}, but the manifest records {written}");
        }
    }

    /// <summary>
    /// Verifies the hash of all results. A mismatch does not show which results are wrong, so a repair discards all of
    /// them.
    /// </summary>
    private void CheckAll(bool repair)
    {
        try
        {
            CheckHash(ResultHash);
        }
        catch (RunFolderException) when (repair)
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
                Enumerable.Range(0, CountCells(shard)).Select(i => GetFirstCell(shard) + i))
                ? results
                : throw new InvalidDataException("it contains the wrong cells");
        }
        catch (InvalidDataException e)
        {
            throw CreateDamageError(ShardFiles.GetPartPath(shard), e.Message);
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
            throw CreateDamageError(file, e.Message);
        }
    }

    /// <summary>Creates an exception that names the damaged file and the command that restores it.</summary>
    private RunFolderException CreateDamageError(string path, string reason) =>
        new($"{path} is truncated or damaged ({reason}); "
        + (_manifest.Cluster is { } cluster
            ? $"fetch it again with: scenariogrid show {Id} --cluster {cluster}"
            : $"compute it again with: scenariogrid resume {Id}"));
}
