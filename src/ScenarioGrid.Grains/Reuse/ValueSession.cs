using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Reuse;

/// <summary>One assignment's use of the cluster's values. A look-up blocks, so no grain may make one.</summary>
/// <param name="cluster">The silo's access.</param>
/// <param name="scope">The values.</param>
/// <param name="ownSource">The <see cref="ResultAuthor.NameValues"/> of this silo.</param>
/// <param name="faultySilos">The <see cref="StoreKeys.FaultySilos"/>, whose values are ignored.</param>
internal sealed class ValueSession(
    ClusterValues cluster, ValueScope scope, string ownSource, IReadOnlySet<string> faultySilos) : IRecordStore
{
    private const int MaxListedGroups = 16;

    private readonly Lock _lock = new();

    /// <summary>The groups that were listed last. The many look-ups of a case follow one another.</summary>
    private readonly Dictionary<ulong, ValueEntry[]> _listed = [];

    private readonly HashSet<string> _sources = [];
    private readonly List<ValueEntry> _unsent = [];
    private int _unsentBytes;
    private TimeSpan _waited;

    public int MaxRecordBytes => 1 << 20;

    public IEnumerable<ListedRecord> List(SimulationKey key)
    {
        lock (_lock)
        {
            var group = scope.GetGroup(key);
            if (!_listed.TryGetValue(group, out var entries))
            {
                if (_listed.Count == MaxListedGroups)
                {
                    _listed.Clear();
                }

                entries = cluster.Call(scope, group, grain => grain.List(group), ref _waited) ?? [];
                _listed[group] = entries;
            }

            return entries.Where(entry => ReadHeader(entry).Case == key.Case && entry.IsTrusted(faultySilos))
                .Select(entry => new ListedRecord(ReadHeader(entry), () => Read(entry)));
        }
    }

    public void Add(SimulationKey key, ulong[] words)
    {
        lock (_lock)
        {
            var bytes = MemoryMarshal.AsBytes(words.AsSpan()).ToArray();
            var entry = new ValueEntry(
                scope.GetGroup(key), bytes, [.. _sources.Union([ownSource])], IsFact: key.Parent is not null);
            _unsent.Add(entry);
            _unsentBytes += entry.Size;
            if (_unsentBytes > MaxRecordBytes)
            {
                Send();
            }
        }
    }

    /// <summary>Sends the new values, and returns the sources of all that were read so far, or null for none.</summary>
    public string[]? EndTimeSlice()
    {
        lock (_lock)
        {
            Send();
            _waited = TimeSpan.Zero;
            return _sources.Count == 0 ? null : [.. _sources];
        }
    }

    private static RecordHeader ReadHeader(ValueEntry entry) => MemoryMarshal.Read<RecordHeader>(entry.Bytes);

    private ulong[]? Read(ValueEntry listed)
    {
        lock (_lock)
        {
            var entry = listed.Bytes.Length > ValueEntry.OutlineBytes
                ? listed
                : cluster.Call(scope, listed.Group, grain => grain.Read(listed.Group, listed.Checksum), ref _waited);
            if (entry is null || !entry.IsTrusted(faultySilos))
            {
                return null;
            }

            _sources.UnionWith(entry.Sources);
            return MemoryMarshal.Cast<byte, ulong>(entry.Bytes).ToArray();
        }
    }

    private void Send()
    {
        cluster.Send(scope, _unsent);
        _unsent.Clear();
        _unsentBytes = 0;
    }
}
