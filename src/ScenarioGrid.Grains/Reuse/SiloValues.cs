using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Reuse;

/// <summary>The bounded memory of a silo's value grains, each of which has a shelf. Any thread may use it.</summary>
/// <remarks>
/// The fullest shelf gives up the group that it has used longest ago, so a large sweep displaces its own owner's values
/// before the fewer ones of others.
/// </remarks>
internal sealed class SiloValues(ReuseOptions options)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Shelf> _shelves = [];

    /// <summary>The memory in use.</summary>
    public long Bytes { get; private set; }

    /// <summary>Returns the entries of a group, oldest first, and marks it as used.</summary>
    public ValueEntry[] Find(string shelf, ulong group)
    {
        lock (_lock)
        {
            return [.. _shelves.GetValueOrDefault(shelf)?.Use(group) ?? []];
        }
    }

    /// <summary>Adds an entry. It replaces one with the same checksum, which may be damaged or untrusted.</summary>
    public void Add(string shelf, ValueEntry entry)
    {
        lock (_lock)
        {
            var own = _shelves[shelf] = _shelves.GetValueOrDefault(shelf) ?? new Shelf();
            Bytes += own.Add(entry);
            while (Bytes > options.MaxBytes)
            {
                Bytes -= _shelves.Values.MaxBy(other => other.Bytes)!.RemoveOldest();
            }
        }
    }

    /// <summary>Removes a shelf.</summary>
    public void Clear(string shelf)
    {
        lock (_lock)
        {
            Bytes -= _shelves.Remove(shelf, out var removed) ? removed.Bytes : 0;
        }
    }

    private sealed class Shelf
    {
        private readonly Dictionary<ulong, LinkedListNode<List<ValueEntry>>> _groups = [];
        private readonly LinkedList<List<ValueEntry>> _byLastUse = [];

        public long Bytes { get; private set; }

        public List<ValueEntry>? Use(ulong group)
        {
            if (_groups.TryGetValue(group, out var node))
            {
                _byLastUse.Remove(node);
                _byLastUse.AddLast(node);
            }

            return node?.Value;
        }

        /// <summary>Adds an entry, and returns the growth in bytes.</summary>
        public long Add(ValueEntry entry)
        {
            var entries = Use(entry.Group) ?? (_groups[entry.Group] = _byLastUse.AddLast([])).Value;
            var growth = entry.Size;
            if (entries.FindIndex(other => other.Checksum == entry.Checksum) is >= 0 and var replaced)
            {
                growth -= entries[replaced].Size;
                entries.RemoveAt(replaced);
            }

            entries.Add(entry);
            Bytes += growth;
            return growth;
        }

        /// <summary>Removes the group that was used longest ago, and returns its bytes.</summary>
        public long RemoveOldest()
        {
            var entries = _byLastUse.First!.Value;
            _byLastUse.RemoveFirst();
            _groups.Remove(entries[0].Group);
            var bytes = entries.Sum(entry => (long)entry.Size);
            Bytes -= bytes;
            return bytes;
        }
    }
}
