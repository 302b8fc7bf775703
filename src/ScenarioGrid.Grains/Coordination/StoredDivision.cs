using System.Buffers.Binary;
using System.Collections.Concurrent;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The record of the cells that are divided, and of the size of the ranges of each case.</summary>
/// <remarks>
/// A division follows from measured durations and the number of workers. A new coordinator must repeat it in order to
/// find the finished ranges, so each choice is stored no later than the first result that it leads to.
/// </remarks>
internal sealed class StoredDivision(FencedWriter writer, IJobStore store)
{
    private const int PageSize = 64;

    /// <summary>A choice is a cell number or the negative key of a case, followed by the paths of a range.</summary>
    private const int ChoiceBytes = sizeof(long) + sizeof(int);

    private readonly ConcurrentDictionary<long, int> _rangePaths = new();
    private readonly ConcurrentQueue<(long Key, int RangePaths)> _unwritten = new();
    private readonly SortedSet<long> _cells = [];

    /// <summary>The divided cells, including those that have a result.</summary>
    public IReadOnlySet<long> Cells => _cells;

    private string Key => StoreKeys.Division(writer.Campaign.Id);

    /// <summary>Reads the choices of earlier coordinators.</summary>
    public async Task LoadAsync()
    {
        var page = new StoreEntries([], Next: 0);
        do
        {
            page = await writer.RetryAsync(() => store.GetEntriesAsync(Key, page.Next, PageSize));
            foreach (var choice in page.Values.SelectMany(entry => entry.Chunk(ChoiceBytes)))
            {
                Restore(choice);
            }
        }
        while (page.Values.Length == PageSize);
    }

    /// <summary>Records that a cell is divided.</summary>
    public void AddCell(long cell)
    {
        if (_cells.Add(cell))
        {
            _unwritten.Enqueue((cell, 0));
        }
    }

    /// <summary>Returns the first range size that was proposed for a case. Any thread may call this.</summary>
    public int Keep(long caseKey, int rangePaths)
    {
        if (_rangePaths.TryAdd(caseKey, rangePaths))
        {
            _unwritten.Enqueue((caseKey, rangePaths));
        }

        return _rangePaths[caseKey];
    }

    /// <summary>Adds the new choices to the next write.</summary>
    public void Flush()
    {
        var entry = new byte[_unwritten.Count * ChoiceBytes];
        for (var offset = 0; offset < entry.Length && _unwritten.TryDequeue(out var choice); offset += ChoiceBytes)
        {
            BinaryPrimitives.WriteInt64LittleEndian(entry.AsSpan(offset), choice.Key);
            BinaryPrimitives.WriteInt32LittleEndian(entry.AsSpan(offset + sizeof(long)), choice.RangePaths);
        }

        if (entry.Length > 0)
        {
            writer.Add(new StoreEffect.Append(Key, entry));
        }
    }

    /// <summary>Applies a stored choice. A damaged one is ignored, which only costs time.</summary>
    private void Restore(byte[] choice)
    {
        if (choice.Length < ChoiceBytes)
        {
            return;
        }

        var key = BinaryPrimitives.ReadInt64LittleEndian(choice);
        var rangePaths = BinaryPrimitives.ReadInt32LittleEndian(choice.AsSpan(sizeof(long)));
        if (key < 0 && rangePaths >= 0 && rangePaths % Vec.MaxWidth == 0)
        {
            _rangePaths[key] = rangePaths;
        }
        else if (key >= 0 && key < writer.Campaign.Cells)
        {
            _cells.Add(key);
        }
    }
}
