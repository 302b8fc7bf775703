using System.Runtime.InteropServices;

namespace ScenarioGrid.Engine.Reuse;

/// <summary>A bounded set of <see cref="ValueRecord"/>s in memory. The oldest give way to new ones.</summary>
/// <param name="maxBytes">The total size of the records.</param>
internal sealed class ValueMemory(long maxBytes) : IRecordStore
{
    /// <summary>The memory that a record needs in addition to its words.</summary>
    private const int OverheadBytes = 192;

    /// <summary>The number of the largest records that fit.</summary>
    private const int FullRecords = 16;

    private readonly Lock _lock = new();
    private readonly Dictionary<UInt128, List<ulong[]>> _records = [];
    private readonly Queue<RecordHeader> _byAge = [];
    private long _bytes;

    public int MaxRecordBytes => (int)(maxBytes / FullRecords);

    public IEnumerable<ListedRecord> List(SimulationKey key)
    {
        lock (_lock)
        {
            var records = _records.GetValueOrDefault(key.Case) ?? [];
            return records.ConvertAll(words => new ListedRecord(RecordHeader.Read(words), () => words));
        }
    }

    public void Add(SimulationKey key, ulong[] words)
    {
        var header = RecordHeader.Read(words);
        lock (_lock)
        {
            (CollectionsMarshal.GetValueRefOrAddDefault(_records, header.Case, out _) ??= []).Add(words);
            _byAge.Enqueue(header);
            _bytes += header.Bytes + OverheadBytes;
            while (_bytes > maxBytes)
            {
                RemoveOldest();
            }
        }
    }

    private void RemoveOldest()
    {
        var oldest = _byAge.Dequeue();
        var records = _records[oldest.Case];
        records.RemoveAt(0);
        _bytes -= oldest.Bytes + OverheadBytes;
        if (records.Count == 0)
        {
            _records.Remove(oldest.Case);
        }
    }
}
