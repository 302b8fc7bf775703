using Orleans.Placement;

namespace ScenarioGrid.Grains.Reuse;

/// <inheritdoc cref="IValueGrain"/>
/// <remarks>
/// The values live only as long as the activation. It stays on its silo when others join, so a cluster that grows for
/// a submission still finds them, which it would not if a hash chose the silo.
/// </remarks>
[RandomPlacement]
[CollectionAgeLimit(Days = 7)]
[GrainType("values")]
internal sealed class ValueGrain(SiloValues memory) : Grain, IValueGrain
{
    /// <summary>The size of the records that a list includes, to save a second call for each.</summary>
    private const int MaxListedBytes = 256 << 10;

    /// <summary>The number of entries that certainly fit into a message as outlines.</summary>
    private const int MaxListedEntries = 4096;

    private string Shelf => field ??= this.GetPrimaryKeyString();

    public Task Add(ValueEntry[] entries)
    {
        Array.ForEach(entries, entry => memory.Add(Shelf, entry));
        return Task.CompletedTask;
    }

    public Task<ValueEntry[]> List(ulong group)
    {
        var bytes = 0L;
        var entries = memory.Find(Shelf, group).TakeLast(MaxListedEntries).OrderBy(entry => entry.Bytes.Length);
        var listed = entries.Select(
            entry => (bytes += entry.Bytes.Length) <= MaxListedBytes ? entry : entry.ToOutline());
        return Task.FromResult(listed.ToArray());
    }

    public Task<ValueEntry?> Read(ulong group, ulong checksum) =>
        Task.FromResult(Array.Find(memory.Find(Shelf, group), entry => entry.Checksum == checksum));

    public Task<int> Count(ulong[] groups, string[] faultySilos)
    {
        var faulty = faultySilos.ToHashSet();
        bool HasPaths(ValueEntry entry) => !entry.IsFact && entry.IsTrusted(faulty);
        return Task.FromResult(groups.Count(group => Array.Exists(memory.Find(Shelf, group), HasPaths)));
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        memory.Clear(Shelf);
        return Task.CompletedTask;
    }
}
