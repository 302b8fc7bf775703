using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The results of a run, which are stored on disk and cached in memory if all are on the shortlist.</summary>
/// <remarks>
/// A shard's results are kept in a <see cref="Journal"/> until the shard is complete, and then in one Parquet file,
/// called a part.
/// </remarks>
internal sealed class ResultStore : IDisposable
{
    private readonly string _runPath;
    private readonly string _repair;
    private readonly long _cells;
    private readonly ResultTable _table;
    private readonly ResultIndex _index;
    private readonly Dictionary<int, (Journal Journal, Dictionary<long, CellResult> Results)> _open = [];
    private readonly HashSet<int> _damaged = [];

    /// <summary>The shard in which a cell was last looked for, because its neighbours often follow.</summary>
    private (int Number, Dictionary<long, CellResult> Results)? _lastFound;

    /// <summary>Creates a store that has no results until they are loaded or added.</summary>
    /// <param name="runPath">The run's folder.</param>
    /// <param name="columns">The meaning of the values in the results.</param>
    /// <param name="repair">The advice that follows the name of a damaged file.</param>
    public ResultStore(string runPath, RunColumns columns, string repair)
    {
        _runPath = runPath;
        _repair = repair;
        _cells = columns.Grid.Count;
        _table = new ResultTable(columns);
        _index = new ResultIndex(_cells, holdsResults: _cells <= SweepDecision.GetCapacity(columns));
    }

    /// <inheritdoc cref="ResultIndex.HoldsResults"/>
    public bool HoldsResults => _index.HoldsResults;

    /// <inheritdoc cref="RunFolder.Count"/>
    public long Count => _index.Count;

    private int Shards => ShardFiles.Count;

    private ShardFiles ShardFiles => new(_runPath, _cells);

    /// <summary>
    /// Builds the index of the stored results. The Parquet files of a large run are written atomically, so they are
    /// read only for a repair.
    /// </summary>
    /// <param name="repair">True to treat damaged results as missing.</param>
    public async Task LoadAsync(bool repair)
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
                if (!HoldsResults && repair)
                {
                    CheckFile(ShardFiles.GetPartPath(shard));
                }

                // For a large run, placeholders record only which cells have a result.
                var results = HoldsResults
                    ? await ReadPartAsync(shard)
                    : GetCells(shard).Select(cell => new CellResult(cell, [], null));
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
    }

    /// <inheritdoc cref="RunFolder.Read"/>
    public IEnumerable<CellResult> Read() => Enumerable.Range(0, Shards).SelectMany(shard => Read(shard));

    /// <inheritdoc cref="RunFolder.ReadShard"/>
    public IReadOnlyList<CellResult> Read(int shard) => [.. GetShardResults(shard).Values.OrderBy(r => r.Cell)];

    /// <inheritdoc cref="RunFolder.Find"/>
    public CellResult? Find(long cell)
    {
        if (!_index.Contains(cell))
        {
            return null;
        }

        var shard = (int)(cell / RunFolder.CellsPerShard);
        var found = _lastFound is { } last && last.Number == shard ? last.Results : GetShardResults(shard);
        _lastFound = (shard, found);
        return found.GetValueOrDefault(cell);
    }

    /// <summary>Reads the results of a shard from its files. The store need not be loaded.</summary>
    /// <exception cref="RunFolderException">Its part is damaged.</exception>
    public async Task<Dictionary<long, CellResult>> ReadShardAsync(int shard)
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

    /// <inheritdoc cref="RunFolder.IsSettled"/>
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

        return GetShardResults(shard).Values.All(r => r.Error is null);
    }

    /// <inheritdoc cref="RunFolder.Add"/>
    public void Add(IReadOnlyList<CellResult> results)
    {
        _lastFound = null;
        foreach (var shard in results.GroupBy(r => (int)(r.Cell / RunFolder.CellsPerShard)))
        {
            Add(shard.Key, shard);
        }
    }

    /// <summary>Treats all results as missing. <see cref="Recover"/> then deletes their parts.</summary>
    public void MarkAllDamaged()
    {
        _damaged.UnionWith(Enumerable.Range(0, Shards));
        _index.Clear();
    }

    /// <summary>Deletes damaged parts and writes missing ones. The caller must hold the run's lock.</summary>
    public void Recover()
    {
        foreach (var shard in _damaged)
        {
            File.Delete(ShardFiles.GetPartPath(shard));
        }

        _damaged.Clear();
        WriteCompleteShards();
    }

    /// <summary>Deletes the journals, which a completed run no longer needs, and their folder if it is then empty.
    /// </summary>
    public void DeleteJournals()
    {
        ShardFiles.FindJournals().ToList().ForEach(ShardFiles.DeleteJournal);
        var folder = new DirectoryInfo(ShardFiles.JournalFolder);
        if (folder.Exists && !folder.EnumerateFileSystemInfos().Any())
        {
            SharingRetry.Run(folder.Delete);
        }
    }

    /// <summary>Creates an exception that names the damaged file and the command that restores it.</summary>
    public RunFolderException CreateDamageError(string path, string reason) =>
        new($"{path} is truncated or damaged ({reason}); {_repair}");

    /// <summary>Closes the open journals.</summary>
    public void Dispose()
    {
        foreach (var (journal, _) in _open.Values)
        {
            journal.Dispose();
        }

        _open.Clear();
    }

    private void Add(int shard, IEnumerable<CellResult> results)
    {
        var known = _open.TryGetValue(shard, out var open) ? open.Results : GetShardResults(shard);
        var changed = new Dictionary<long, CellResult>();
        foreach (var result in results)
        {
            if (!known.TryGetValue(result.Cell, out var old) || !old.ToBytes().AsSpan().SequenceEqual(result.ToBytes()))
            {
                changed[result.Cell] = result;
            }
        }

        if (changed.Count == 0)
        {
            return;
        }

        var isComplete = known.Count + changed.Keys.Count(c => !known.ContainsKey(c)) == CountCells(shard);
        if (!isComplete)
        {
            // Results that complete a shard skip the journal and go straight into the Parquet file.
            Directory.CreateDirectory(ShardFiles.JournalFolder);
            open = (open.Journal ?? new Journal(ShardFiles.GetJournalPath(shard)), known);
            _open[shard] = open;
            open.Journal.Add(changed.Values);
        }

        foreach (var result in changed.Values)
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
    private Dictionary<long, CellResult> GetShardResults(int shard)
    {
        if (_open.TryGetValue(shard, out var open))
        {
            return open.Results;
        }

        return HoldsResults
            ? _index.GetRange(GetFirstCell(shard), CountCells(shard))
            : ReadShardAsync(shard).GetAwaiter().GetResult();
    }

    private async Task<IReadOnlyList<CellResult>> ReadPartAsync(int shard)
    {
        try
        {
            var content = BoundedFile.ReadToLength(ShardFiles.GetPartPath(shard));
            var results = await _table.ReadAsync(content, CountCells(shard));
            return results.Select(r => r.Cell).SequenceEqual(GetCells(shard))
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
            ChecksummedParquet.Open(file).Dispose();
        }
        catch (InvalidDataException e)
        {
            throw CreateDamageError(file, e.Message);
        }
    }

    private static long GetFirstCell(int shard) => (long)shard * RunFolder.CellsPerShard;

    /// <summary>Writes the Parquet files of shards that were completed just before the process ended.</summary>
    private void WriteCompleteShards()
    {
        foreach (var shard in ShardFiles.FindJournals().ToList())
        {
            var results = GetShardResults(shard);
            if (results.Count == CountCells(shard))
            {
                WritePart(shard, results.Values);
                ShardFiles.DeleteJournal(shard);
            }
        }
    }

    private IEnumerable<long> GetCells(int shard) =>
        Enumerable.Range(0, CountCells(shard)).Select(i => GetFirstCell(shard) + i);

    private int CountCells(int shard) => ShardFiles.CountCells(shard);

    private void WritePart(int shard, IEnumerable<CellResult> results)
    {
        Directory.CreateDirectory(ShardFiles.PartFolder);
        AtomicFile.Write(ShardFiles.GetPartPath(shard),
            stream => _table.WritePartAsync(stream, [.. results.OrderBy(r => r.Cell)]).GetAwaiter().GetResult());
    }
}
