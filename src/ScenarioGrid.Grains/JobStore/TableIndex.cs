using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The state of one stored table.</summary>
/// <param name="Length">The table's size in bytes. All of it counts against the quota from the first chunk on.</param>
/// <param name="Received">The number of bytes stored. It reaches the length only after the hash was verified.</param>
/// <param name="UploadedMs">The time of the last chunk, by the store's clock.</param>
/// <param name="Campaigns">The IDs of the campaigns that refer to the table.</param>
internal sealed record TableEntry(int Length, int Received, long UploadedMs, string[] Campaigns);

/// <summary>The list of one owner's tables, as read from the store, and the changes to be written with it.</summary>
/// <remarks>Every change of a table goes through a compare-and-set of this one record. The quota, the references and
/// the chunks therefore stay consistent under concurrent uploads, submissions and removals.</remarks>
internal sealed class TableIndex(string owner, StoreRecord stored)
{
    /// <summary>The tables by hash.</summary>
    public Dictionary<string, TableEntry> Entries { get; } =
        stored.Value is { } bytes ? JsonSerializer.Deserialize<Dictionary<string, TableEntry>>(bytes)! : [];

    /// <summary>The effects to apply together with the index.</summary>
    public List<StoreEffect> Effects { get; } = [];

    /// <summary>Removes a table and schedules the deletion of its chunks.</summary>
    public void Remove(string hash)
    {
        Entries.Remove(hash, out var entry);
        for (var offset = 0; offset < entry!.Received; offset += TableChunk.MaxBytes)
        {
            Effects.Add(new StoreEffect.Delete(StoreKeys.TableChunk(owner, hash, offset)));
        }
    }

    /// <summary>Returns the change that writes the index, unless it was changed since it was read.</summary>
    public StoreChange ToChange() => new(StoreKeys.Tables(owner), stored.Version, ToBytes(), [.. Effects]);

    /// <summary>Returns the same conditional write as effects of another record's change.</summary>
    public StoreEffect[] ToEffects() =>
    [
        new StoreEffect.Require(StoreKeys.Tables(owner), stored.Value!),
        new StoreEffect.Put(StoreKeys.Tables(owner), ToBytes()),
    ];

    private byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(Entries);
}
