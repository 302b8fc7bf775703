namespace ScenarioGrid.Engine.Simulation;

/// <summary>The cells in progress in one process, from which its spare workers take ranges of blocks.</summary>
public sealed class RangeQueue
{
    /// <summary>The smallest batch that is split, in time slices. It takes a few milliseconds.</summary>
    private const double MinBatchSlices = 1.0 / CellRunner.ChunksPerSlice;

    private readonly Lock _lock = new();
    private readonly List<CellSplitter> _splitters = [];
    private readonly ChangeSignal _changed = new();

    /// <summary>True if no cell is in progress.</summary>
    public bool IsEmpty
    {
        get
        {
            lock (_lock)
            {
                return _splitters.Count == 0;
            }
        }
    }

    /// <summary>A task that completes when more blocks are offered or a splitter is removed.</summary>
    public Task NextChange => _changed.Next;

    /// <summary>Offers the blocks of a splitter until it is removed.</summary>
    public void Add(CellSplitter splitter)
    {
        lock (_lock)
        {
            splitter.QueueSignal = _changed;
            _splitters.Add(splitter);
        }
    }

    /// <summary>Removes a splitter and closes it.</summary>
    public void Remove(CellSplitter splitter)
    {
        lock (_lock)
        {
            _splitters.Remove(splitter);
        }

        splitter.Close();
    }

    /// <summary>Takes a range from the cells in turn, or returns null if none has one.</summary>
    public RangeLease? TryTake()
    {
        lock (_lock)
        {
            for (var index = 0; index < _splitters.Count; index++)
            {
                var splitter = _splitters[index];
                if (splitter.BatchSlices >= MinBatchSlices && splitter.TryTake() is { } lease)
                {
                    _splitters.RemoveAt(index);
                    _splitters.Add(splitter);
                    return lease;
                }
            }

            return null;
        }
    }

    /// <summary>Completes <see cref="NextChange"/>.</summary>
    internal void WakeWorkers() => _changed.Raise();
}
