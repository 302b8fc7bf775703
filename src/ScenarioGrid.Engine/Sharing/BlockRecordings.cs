namespace ScenarioGrid.Engine.Sharing;

/// <summary>The recordings of all cases on one block of paths, with the snapshots that they refer to.</summary>
/// <remarks>
/// A snapshot is an immutable copy of a lane. It is stored once and identified by a number, so the recording of a
/// reader refers to the same snapshot as that of the writer. The recordings of a block are therefore evicted together.
/// Simulations that still use them are not affected. This class is thread-safe.
/// </remarks>
/// <param name="key">The seed, time grid and paths of the block.</param>
/// <param name="id">A number that differs from that of any earlier recordings of the same block.</param>
internal sealed class BlockRecordings(ContentKey key, long id)
{
    /// <summary>The number of doubles in a chunk of snapshots. A larger lane has a chunk of its own.</summary>
    public const int ChunkLength = Alignment << OffsetBits;

    /// <summary>The number of doubles of which the length of every lane is a multiple.</summary>
    private const int Alignment = 8;

    private const int OffsetBits = 12;

    private readonly Lock _lock = new();
    private readonly Dictionary<ContentKey, Recording> _roots = [];
    private readonly Stack<FreeSpace> _freeSpace = [];
    private volatile double[][] _chunks = new double[4][];
    private int _chunkCount;

    public ContentKey Key => key;

    public long Id => id;

    /// <summary>Returns the values of a snapshot.</summary>
    public Span<double> GetSnapshot(int snapshot, int length) =>
        _chunks[snapshot >> OffsetBits].AsSpan((snapshot & ((1 << OffsetBits) - 1)) * Alignment, length);

    /// <summary>Returns the first recording of an instance, or null if there is none.</summary>
    public Recording? FindRoot(ContentKey instance)
    {
        lock (_lock)
        {
            return _roots.GetValueOrDefault(instance);
        }
    }

    /// <summary>Makes a complete recording available to other simulations.</summary>
    /// <returns>False if another thread has published the first recording of the instance in the meantime.</returns>
    public bool TryPublish(ContentKey instance, Recording recording)
    {
        lock (_lock)
        {
            recording.Parent?.AddBranch(recording);
            return recording.Parent is not null || _roots.TryAdd(instance, recording);
        }
    }

    /// <summary>Allocates a chunk for the exclusive use of the caller.</summary>
    public FreeSpace AddChunk(int length)
    {
        var chunk = GC.AllocateUninitializedArray<double>(length);
        lock (_lock)
        {
            var chunks = _chunks;
            if (_chunkCount == chunks.Length)
            {
                Array.Resize(ref chunks, 2 * chunks.Length);
            }

            chunks[_chunkCount] = chunk;
            _chunks = chunks;
            return new FreeSpace(_chunkCount++ << OffsetBits, length);
        }
    }

    /// <summary>Takes the space that an earlier simulation left unused. The result may be empty.</summary>
    public FreeSpace TakeFreeSpace()
    {
        lock (_lock)
        {
            return _freeSpace.TryPop(out var space) ? space : default;
        }
    }

    /// <summary>Returns unused space for later simulations.</summary>
    public void ReturnFreeSpace(FreeSpace space)
    {
        lock (_lock)
        {
            if (space.Length > 0)
            {
                _freeSpace.Push(space);
            }
        }
    }

    /// <summary>The unused end of a chunk.</summary>
    /// <param name="Snapshot">The number of the next snapshot.</param>
    /// <param name="Length">The number of doubles that remain.</param>
    internal readonly record struct FreeSpace(int Snapshot, int Length)
    {
        /// <summary>Returns the space that remains after a snapshot of the given length.</summary>
        public FreeSpace Skip(int length) => new(Snapshot + length / Alignment, Length - length);
    }
}
