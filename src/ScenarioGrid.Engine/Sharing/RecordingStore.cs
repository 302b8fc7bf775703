using System.Globalization;

namespace ScenarioGrid.Engine.Sharing;

/// <summary>
/// A bounded, thread-safe store of recordings, from which an instance is replayed if it has the same parameters and
/// inputs as in an earlier case. Its contents affect the time that a simulation takes, but never a result.
/// </summary>
/// <remarks>
/// Cells visit their blocks in a cycle, for which evicting the least recently used block would evict the one that is
/// needed next. A full store therefore refuses new recordings, and evicts a block only if it has been idle for a long
/// time or has often been refused room (docs/adr/0029).
/// </remarks>
/// <param name="capacity">The initial <see cref="Capacity"/>.</param>
public sealed class RecordingStore(long capacity)
{
    /// <summary>The environment variable that sets the capacity of <see cref="Shared"/> in mebibytes.</summary>
    public const string EnvironmentVariable = "SCENARIOGRID_SHARING_MEGABYTES";

    /// <summary>The largest capacity in mebibytes, at which the number of a snapshot still fits in 31 bits.</summary>
    public const int MaxMegabytes = 65_536;

    /// <summary>The estimated size of a block without recordings.</summary>
    private const int EmptyBlockBytes = 1024;

    /// <summary>
    /// The number of simulations without room, per simulation that recorded, after which a block is evicted. It bounds
    /// the share of the time that is spent on recording the same things again.
    /// </summary>
    private const int RefusalsPerRecording = 4;

    /// <summary>The least number of simulations of other blocks after which a block is idle (assumed).</summary>
    private const int MinIdleTime = 32;

    private readonly Lock _lock = new();
    private readonly Dictionary<ContentKey, LinkedListNode<Entry>> _entries = [];
    private readonly LinkedList<Entry> _byLastUse = [];
    private readonly Lazy<RepetitionHistory> _history = new(() => new RepetitionHistory());
    private long _clock;

    /// <summary>The default capacity in bytes: an eighth of the available memory, and at most 1 GiB.</summary>
    public static long DefaultCapacity { get; } =
        Math.Min(1L << 30, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 8);

    /// <summary>The store that the runs of the command line and of a silo use.</summary>
    public static RecordingStore Shared { get; } = new(DefaultCapacity);

    /// <summary>The largest size of the recordings in bytes. With 0, nothing is shared.</summary>
    public long Capacity { get; set; } = capacity;

    /// <summary>The size of the recordings in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The totals over all complete blocks that could use this store.</summary>
    public SharingCounts Counts { get; private set; }

    /// <summary>True to record and replay every instance, even if it has never repeated a computation.</summary>
    internal bool RecordsEverything { get; init; }

    internal RepetitionHistory History => _history.Value;

    /// <summary>Sets the capacity from the value of <see cref="EnvironmentVariable"/>, unless it is empty.</summary>
    /// <returns>An error message if the value is not valid, otherwise null.</returns>
    public string? Configure(string? megabytes)
    {
        if (string.IsNullOrEmpty(megabytes))
        {
            return null;
        }

        if (!int.TryParse(megabytes, NumberStyles.None, CultureInfo.InvariantCulture, out var size)
            || size > MaxMegabytes)
        {
            return $"{EnvironmentVariable}: '{megabytes}' must be an integer from 0 to {MaxMegabytes}. "
                + "Use 0 to turn sharing off.";
        }

        Capacity = (long)size << 20;
        return null;
    }

    /// <summary>Returns the recordings of a block, or null if there are none and none can be added.</summary>
    /// <param name="key">The seed, time grid and paths of the block.</param>
    /// <param name="blocksPerCase">The number of blocks that a case simulates before the next one starts.</param>
    /// <param name="creates">True if the caller would add recordings.</param>
    internal BlockRecordings? Open(ContentKey key, int blocksPerCase, bool creates)
    {
        lock (_lock)
        {
            _clock++;
            if (_entries.TryGetValue(key, out var node) && node.Value.IsCongested)
            {
                Evict(node.Value);
                node = null;
            }

            if (node is not null)
            {
                _byLastUse.Remove(node);
            }
            else if (creates && TryMakeRoom(EmptyBlockBytes))
            {
                node = new LinkedListNode<Entry>(new Entry(new BlockRecordings(key, _clock)));
                _entries.Add(key, node);
                Resize(node.Value, EmptyBlockBytes);
            }
            else
            {
                return null;
            }

            _byLastUse.AddLast(node);
            node.Value.IdleFrom = _clock + MinIdleTime + 2L * blocksPerCase;
            return node.Value.Block;
        }
    }

    /// <summary>Adds bytes to the size of a block. Returns false if there is no room or it has been evicted.</summary>
    internal bool TryReserve(BlockRecordings block, long bytes)
    {
        lock (_lock)
        {
            // Making room can evict the block itself.
            if (Find(block) is null || !TryMakeRoom(bytes) || Find(block) is not { } entry)
            {
                return false;
            }

            Resize(entry, bytes);
            return true;
        }
    }

    /// <summary>Subtracts bytes from the size of a block.</summary>
    internal void Release(BlockRecordings block, long bytes)
    {
        lock (_lock)
        {
            if (Find(block) is { } entry)
            {
                Resize(entry, -bytes);
            }
        }
    }

    /// <summary>Counts a simulation that attempted to add recordings to a block.</summary>
    internal void CountAttempt(BlockRecordings block, bool hadRoom)
    {
        lock (_lock)
        {
            if (Find(block) is { } entry)
            {
                entry.RefusalsLeft += hadRoom ? RefusalsPerRecording : -1;
            }
        }
    }

    /// <summary>Adds the counts of a complete block to <see cref="Counts"/>.</summary>
    internal void Count(SharingCounts counts)
    {
        lock (_lock)
        {
            Counts = Counts.Add(counts);
        }
    }

    /// <summary>
    /// Counts a block that is known not to repeat any other. Recording then resumes only when repetitions do.
    /// </summary>
    internal void CountUnrepeated(string campaign, IEnumerable<string> instances)
    {
        foreach (var instance in instances)
        {
            History.GetRate(campaign, instance).Add(isRepetition: false);
        }
    }

    private Entry? Find(BlockRecordings block) =>
        _entries.TryGetValue(block.Key, out var node) && node.Value.Block == block ? node.Value : null;

    private bool TryMakeRoom(long bytes)
    {
        var limit = Math.Min(Capacity, (long)MaxMegabytes << 20) - bytes;
        while (Bytes > limit && _byLastUse.First?.Value is { } oldest && oldest.IdleFrom < _clock)
        {
            Evict(oldest);
        }

        return Bytes <= limit;
    }

    private void Evict(Entry entry)
    {
        _entries.Remove(entry.Block.Key, out var node);
        _byLastUse.Remove(node!);
        Bytes -= entry.Bytes;
    }

    private void Resize(Entry entry, long change)
    {
        entry.Bytes += change;
        Bytes += change;
    }

    /// <summary>The recordings of a block, with the figures that decide on their eviction.</summary>
    private sealed class Entry(BlockRecordings block)
    {
        public BlockRecordings Block => block;

        public long Bytes { get; set; }

        /// <summary>The time after which the block may be evicted for another, in simulations of blocks.</summary>
        public long IdleFrom { get; set; }

        public int RefusalsLeft { get; set; } = 2 * RefusalsPerRecording;

        /// <summary>True if the recordings are so often of no use that they should give way to new ones.</summary>
        public bool IsCongested => RefusalsLeft < 0;
    }
}
