using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <content>The results of a run: in memory while there are not too many, always on disk.</content>
public sealed partial class RunFolder
{
    /// <summary>Cells of a part.</summary>
    public const int PartCells = 256;

    /// <summary>Cells above which results stay on disk and are read part by part.</summary>
    public const long KeptCellsMost = 200_000;

    private readonly Dictionary<int, (Journal Journal, Dictionary<long, CellResult> Results)> _open = [];
    private readonly ResultIndex _index;

    /// <summary>True when the run has so many cells that their results never are in memory together.</summary>
    public bool IsLarge => !_index.HoldsResults;

    /// <summary>Cells with a result.</summary>
    public long Count => _index.Count;

    /// <summary>All results at once, in cell order. For a large run read them one by one: <see cref="Read"/>.</summary>
    public IReadOnlyList<CellResult> Results => [.. Read()];

    /// <summary>SHA-256 of the canonical results in cell order.</summary>
    public string ResultHash => CellResult.Hash(Read());

    /// <summary>Results in cell order; of a large run only those of one shard are in memory.</summary>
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

    /// <summary>True when every cell of a shard has a result and none has failed: no later result can replace
    /// one.</summary>
    public bool IsSettled(int shard)
    {
        var first = First(shard);
        var count = CellsOf(shard);
        for (var cell = first; cell < first + count; cell++)
        {
            if (!_index.Contains(cell))
            {
                return false;
            }
        }

        return ShardResults(shard).Values.All(r => r.Error is null);
    }

    /// <summary>Keeps results on disk; a part is written when its last cell is there. A result of a cell that has one
    /// already replaces it.</summary>
    /// <exception cref="IOException">The disk is full; what was kept before is whole.</exception>
    public void Add(IReadOnlyList<CellResult> results)
    {
        if (IsInMemory)
        {
            _index.AddWithinLimit(results, _maxResultBytes);
            return;
        }

        foreach (var shard in results.GroupBy(r => (int)(r.Cell / PartCells)))
        {
            Add(shard.Key, shard);
        }
    }

    private int Shards => (int)((_grid.Count + PartCells - 1) / PartCells);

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

        var isWhole = known.Count + fresh.Keys.Count(c => !known.ContainsKey(c)) == CellsOf(shard);
        if (!isWhole)
        {
            // What makes its shard whole goes straight into the part.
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

        if (isWhole)
        {
            WritePart(shard, known.Values);
            open.Journal?.Dispose();
            _open.Remove(shard);
            ShardFiles.DeleteJournal(shard);
        }
    }

    /// <summary>The results of a shard, for the caller to change.</summary>
    private Dictionary<long, CellResult> ShardResults(int shard)
    {
        if (_open.TryGetValue(shard, out var open))
        {
            return open.Results;
        }

        return IsLarge ? ReadShardAsync(shard).GetAwaiter().GetResult() : _index.GetRange(First(shard), CellsOf(shard));
    }

    /// <summary>Finds out what is there. Parts of a large run are not read, as long as nobody wants to mend it: they
    /// are whole, or not there.</summary>
    /// <param name="isMended">True to take damaged results for missing ones.</param>
    private async Task LoadAsync(bool isMended)
    {
        // Journals first: a run that goes on may turn one into a part while we read, never a part into a journal.
        var journals = new Dictionary<int, IReadOnlyList<CellResult>>();
        foreach (var shard in ShardFiles.FindJournals())
        {
            journals[shard] = Journal.Read(ShardFiles.GetJournalPath(shard)).Results;
        }

        foreach (var shard in ShardFiles.FindParts())
        {
            try
            {
                if (IsLarge && isMended)
                {
                    CheckFile(ShardFiles.GetPartPath(shard));
                }

                (!IsLarge ? await ReadPartAsync(shard)
                    : Enumerable.Range(0, CellsOf(shard)).Select(i => new CellResult(First(shard) + i, [], null)))
                    .ToList().ForEach(_index.Add);
            }
            catch (RunFolderException) when (isMended)
            {
                _damaged.Add(shard);
            }
        }

        // What a journal has beside a part came later: a cell that was tried again.
        foreach (var result in journals.Values.SelectMany(r => r))
        {
            _index.Add(result);
        }

        if (!IsLarge)
        {
            CheckAll(isMended);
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

    private static long First(int shard) => (long)shard * PartCells;

    /// <summary>Writes the parts of shards whose last result was kept just before the process died.</summary>
    private void WriteWholeShards()
    {
        foreach (var shard in ShardFiles.FindJournals().ToList())
        {
            var results = ShardResults(shard);
            if (results.Count == CellsOf(shard))
            {
                WritePart(shard, results.Values);
                ShardFiles.DeleteJournal(shard);
            }
        }
    }

    private int CellsOf(int shard) => (int)Math.Min(PartCells, _grid.Count - First(shard));

    private void WritePart(int shard, IEnumerable<CellResult> results)
    {
        Directory.CreateDirectory(Path.Combine(FullPath, "cells"));
        AtomicFile.Write(ShardFiles.GetPartPath(shard),
            stream => _table.WritePartAsync(stream, [.. results.OrderBy(r => r.Cell)]).GetAwaiter().GetResult());
    }
}
