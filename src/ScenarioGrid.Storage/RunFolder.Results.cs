using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <content>The results of a run, which are stored on disk and, unless the run is large, cached in memory.</content>
public sealed partial class RunFolder
{
    /// <summary>
    /// The number of cells in a shard. Each complete shard is stored as one Parquet file, called a part.
    /// </summary>
    public const int CellsPerShard = 256;

    /// <summary>The number of cells above which results are not cached, but read one shard at a time.</summary>
    public const long MaxCellsInMemory = 200_000;

    private readonly Dictionary<int, (Journal Journal, Dictionary<long, CellResult> Results)> _open = [];
    private readonly ResultIndex _index;

    /// <summary>True if the run has too many cells to hold all results in memory.</summary>
    public bool IsLarge => !_index.HoldsResults;

    /// <summary>The number of cells with a result.</summary>
    public long Count => _index.Count;

    /// <summary>All results in cell order. For a large run, stream them with <see cref="Read"/> instead.</summary>
    public IReadOnlyList<CellResult> Results => [.. Read()];

    /// <summary>SHA-256 of the canonical results in cell order.</summary>
    public string ResultHash => CellResult.Hash(Read());

    /// <summary>Enumerates the results in cell order. A large run holds only one shard in memory at a time.</summary>
    /// <exception cref="RunFolderException">A part is damaged.</exception>
    public IEnumerable<CellResult> Read()
    {
        ThrowIfResultsWereDropped();
        for (var shard = 0; shard < Shards; shard++)
        {
            foreach (var result in ShardResults(shard).Values.OrderBy(r => r.Cell))
            {
                yield return result;
            }
        }
    }

    /// <summary>
    /// Returns true if every cell of a shard has a result without an error, so that none will be replaced.
    /// </summary>
    public bool IsSettled(int shard)
    {
        var first = GetFirstCell(shard);
        var count = CountCells(shard);
        for (var cell = first; cell < first + count; cell++)
        {
            if (!_index.Contains(cell))
            {
                return false;
            }
        }

        return ShardResults(shard).Values.All(r => r.Error is null);
    }

    /// <summary>
    /// Stores results, replacing any earlier ones for the same cells. A shard's Parquet file is written when its last
    /// result arrives.
    /// </summary>
    /// <exception cref="IOException">The disk is full. Results that were stored earlier remain intact.</exception>
    public void Add(IReadOnlyList<CellResult> results)
    {
        if (IsInMemory)
        {
            _index.AddWithinLimit(results, _maxResultBytes);
            return;
        }

        foreach (var shard in results.GroupBy(r => (int)(r.Cell / CellsPerShard)))
        {
            Add(shard.Key, shard);
        }
    }

    private int Shards => (int)((_grid.Count + CellsPerShard - 1) / CellsPerShard);

    private ShardFiles ShardFiles => new(FullPath, Shards);

    private void Add(int shard, IEnumerable<CellResult> results)
    {
        var known = _open.TryGetValue(shard, out var open) ? open.Results : ShardResults(shard);
        var fresh = new Dictionary<long, CellResult>();
        foreach (var result in results)
        {
            if (!known.TryGetValue(result.Cell, out var old) || !old.ToBytes().AsSpan().SequenceEqual(result.ToBytes()))
            {
                fresh[result.Cell] = result;
            }
        }

        if (fresh.Count == 0)
        {
            return;
        }

        var isComplete = known.Count + fresh.Keys.Count(c => !known.ContainsKey(c)) == CountCells(shard);
        if (!isComplete)
        {
            // Results that complete a shard skip the journal and go straight into the Parquet file.
            Directory.CreateDirectory(Path.Combine(FullPath, "journal"));
            open = (open.Journal ?? new Journal(ShardFiles.GetJournalPath(shard)), known);
            _open[shard] = open;
            open.Journal.Add(fresh.Values);
        }

        foreach (var result in fresh.Values)
        {
            known[result.Cell] = result;
            _index.Add(result);
        }

        if (isComplete)
        {
            WritePart(shard, known.Values);
            open.Journal?.Dispose();
            _open.Remove(shard);
            ShardFiles.DeleteJournal(shard);
        }
    }

    /// <summary>Returns the results of a shard in a dictionary that the caller may modify.</summary>
    private Dictionary<long, CellResult> ShardResults(int shard)
    {
        if (_open.TryGetValue(shard, out var open))
        {
            return open.Results;
        }

        return IsLarge
            ? ReadShardAsync(shard).GetAwaiter().GetResult() : _index.GetRange(GetFirstCell(shard), CountCells(shard));
    }

    /// <summary>
    /// Builds the index of the stored results. The Parquet files of a large run are written atomically, so they are
    /// read only for a repair.
    /// </summary>
    /// <param name="repair">True to treat damaged results as missing.</param>
    private async Task LoadAsync(bool repair)
    {
        // Read the journals first, because a running process may replace a journal with a Parquet file meanwhile.
        var journals = new Dictionary<int, IReadOnlyList<CellResult>>();
        foreach (var shard in ShardFiles.FindJournals())
        {
            journals[shard] = Journal.Read(ShardFiles.GetJournalPath(shard)).Results;
        }

        foreach (var shard in ShardFiles.FindParts())
        {
            try
            {
                if (IsLarge && repair)
                {
                    CheckFile(ShardFiles.GetPartPath(shard));
                }

                var results = IsLarge
                    ? Enumerable.Range(0, CountCells(shard)).Select(
                        i => new CellResult(GetFirstCell(shard) + i, [], null))
                    : await ReadPartAsync(shard);
                results.ToList().ForEach(_index.Add);
            }
            catch (RunFolderException) when (repair)
            {
                _damaged.Add(shard);
            }
        }

        // A journal beside a Parquet file is newer and contains cells that were retried.
        foreach (var result in journals.Values.SelectMany(r => r))
        {
            _index.Add(result);
        }

        if (!IsLarge)
        {
            CheckAll(repair);
        }
    }

    private async Task<Dictionary<long, CellResult>> ReadShardAsync(int shard)
    {
        var results = new Dictionary<long, CellResult>();
        var journal = Journal.Read(ShardFiles.GetJournalPath(shard)).Results;
        IReadOnlyList<CellResult> part = File.Exists(ShardFiles.GetPartPath(shard)) ? await ReadPartAsync(shard) : [];
        foreach (var result in part.Concat(journal))
        {
            results[result.Cell] = result;
        }

        return results;
    }

    private static long GetFirstCell(int shard) => (long)shard * CellsPerShard;

    /// <summary>Writes the Parquet files of shards that were completed just before the process ended.</summary>
    private void WriteCompleteShards()
    {
        foreach (var shard in ShardFiles.FindJournals().ToList())
        {
            var results = ShardResults(shard);
            if (results.Count == CountCells(shard))
            {
                WritePart(shard, results.Values);
                ShardFiles.DeleteJournal(shard);
            }
        }
    }

    private int CountCells(int shard) => (int)Math.Min(CellsPerShard, _grid.Count - GetFirstCell(shard));

    private void WritePart(int shard, IEnumerable<CellResult> results)
    {
        Directory.CreateDirectory(Path.Combine(FullPath, "cells"));
        AtomicFile.Write(ShardFiles.GetPartPath(shard),
            stream => _table.WritePartAsync(stream, [.. results.OrderBy(r => r.Cell)]).GetAwaiter().GetResult());
    }
}
