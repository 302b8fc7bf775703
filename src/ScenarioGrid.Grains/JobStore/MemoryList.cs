namespace ScenarioGrid.Grains.JobStore;

/// <summary>A list that trims its oldest entries. The position of an entry never changes.</summary>
internal sealed class MemoryList
{
    private readonly List<byte[]?> _entries = [];

    /// <summary>Position of the first element of <see cref="_entries"/>. That element may already be trimmed.</summary>
    private long _start;

    /// <summary>Number of trimmed entries that still occupy the start of <see cref="_entries"/>.</summary>
    private int _trimmed;

    /// <summary>
    /// Appends an entry and trims the oldest entries beyond a maximum length. A maximum of 0 means no limit.
    /// </summary>
    public void Append(byte[] entry, int maxCount)
    {
        _entries.Add(entry);
        while (maxCount > 0 && _entries.Count - _trimmed > maxCount)
        {
            _entries[_trimmed++] = null;
        }

        // Compacting only when half of the entries are trimmed keeps the amortised cost of an append constant.
        if (_trimmed > _entries.Count / 2)
        {
            _entries.RemoveRange(0, _trimmed);
            _start += _trimmed;
            _trimmed = 0;
        }
    }

    /// <summary>
    /// Returns the entries that start at a position, or at the oldest remaining entry if that is later.
    /// </summary>
    public StoreEntries GetEntries(long from, int maxCount)
    {
        var first = Math.Max(from - _start, _trimmed);
        if (first >= _entries.Count || maxCount <= 0)
        {
            return new([], _start + first);
        }

        var entries = new byte[Math.Min(maxCount, _entries.Count - (int)first)][];
        for (var i = 0; i < entries.Length; i++)
        {
            entries[i] = _entries[(int)first + i]!;
        }

        return new(entries, _start + first + entries.Length);
    }
}
