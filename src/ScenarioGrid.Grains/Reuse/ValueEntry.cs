using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Reuse;

/// <summary>A record of a <see cref="SimulationStore"/>, with its origin.</summary>
/// <param name="Group">The number under which the records of a case and of its facts are found together.</param>
/// <param name="Bytes">The record. In an outline, only its header and its checksum.</param>
/// <param name="Sources">The <see cref="ResultAuthor.NameValues"/> of each silo on which the values depend.</param>
/// <param name="IsFact">True if the record only describes its case, and has no paths.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.ValueEntry")]
[Immutable]
internal sealed record ValueEntry(
    [property: Id(0)] ulong Group, [property: Id(1)] byte[] Bytes, [property: Id(2)] string[] Sources,
    [property: Id(3)] bool IsFact)
{
    /// <summary>The length of an outline. Every record is longer.</summary>
    public const int OutlineBytes = RecordHeader.Size + sizeof(ulong);

    /// <summary>The checksum, which distinguishes the records of a group.</summary>
    public ulong Checksum => BitConverter.ToUInt64(Bytes.AsSpan(^sizeof(ulong)));

    /// <summary>The approximate memory of the entry and of its place in an index, in bytes.</summary>
    public int Size => Bytes.Length + 256 + 96 * Sources.Length;

    /// <summary>Returns the entry without its values.</summary>
    public ValueEntry ToOutline() =>
        this with { Bytes = [.. Bytes.AsSpan(..RecordHeader.Size), .. Bytes.AsSpan(^sizeof(ulong))] };

    /// <summary>Returns true if the values depend on none of the <see cref="StoreKeys.FaultySilos"/>.</summary>
    public bool IsTrusted(IReadOnlySet<string> faultySilos) =>
        !Array.Exists(Sources, source => ResultAuthor.IncludesAny(source, faultySilos));
}
