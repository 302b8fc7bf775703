namespace ScenarioGrid.Engine.Sharing;

/// <summary>The allocator of the recordings and snapshots of one simulation of one block.</summary>
/// <param name="store">The store whose capacity is used.</param>
/// <param name="block">The recordings that are extended.</param>
internal sealed class Recorder(RecordingStore store, BlockRecordings block)
{
    private BlockRecordings.FreeSpace _space;
    private bool _hasRecorded;

    public BlockRecordings Block => block;

    /// <summary>True once the store has had no room for a request. All later requests fail.</summary>
    public bool IsFull { get; private set; }

    /// <summary>Reserves memory for a recording. Returns false if there is no room.</summary>
    public bool TryReserve(long bytes)
    {
        IsFull = IsFull || !store.TryReserve(block, bytes);
        if (!IsFull && !_hasRecorded)
        {
            _hasRecorded = true;
            _space = block.TakeFreeSpace();
        }

        return !IsFull;
    }

    /// <summary>Releases the memory of a recording that will not be published.</summary>
    public void Release(long bytes) => store.Release(block, bytes);

    /// <summary>Stores a snapshot. Returns its number, or <see cref="Signal.Unknown"/> if there is no room.</summary>
    public int AddSnapshot(ReadOnlySpan<double> values)
    {
        if (_space.Length < values.Length)
        {
            var length = Math.Max(values.Length, BlockRecordings.ChunkLength);
            if (!TryReserve((long)length * sizeof(double)))
            {
                return Signal.Unknown;
            }

            _space = block.AddChunk(length);
        }

        var snapshot = _space.Snapshot;
        values.CopyTo(block.GetSnapshot(snapshot, values.Length));
        _space = _space.Skip(values.Length);
        return snapshot;
    }

    /// <summary>Ends the simulation of the block.</summary>
    public void Complete()
    {
        block.ReturnFreeSpace(_space);
        _space = default;
        if (IsFull || _hasRecorded)
        {
            store.CountAttempt(block, hadRoom: !IsFull);
        }
    }
}
