using System.Buffers;
using System.Runtime.InteropServices;
using Orleans.Serialization.Buffers;
using Orleans.Serialization.Cloning;
using Orleans.Serialization.Codecs;
using Orleans.Serialization.WireProtocol;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>
/// The values and address of one lane, as sent between the partitions of a scenario. The values must not be modified
/// after construction.
/// </summary>
[Immutable]
internal sealed class LaneBlock(int address, double[] values)
{
    /// <summary>Index of the lane among those that cross partitions, or index of the measure.</summary>
    public int Address { get; } = address;

    /// <summary>One value per path.</summary>
    public double[] Values { get; } = values;
}

/// <summary>
/// A codec that writes a lane as raw bytes, which is about 70 times cheaper than serialising a list of doubles.
/// </summary>
[RegisterSerializer]
internal sealed class LaneBlockCodec : IFieldCodec<LaneBlock>
{
    public void WriteField<TBufferWriter>(
        ref Writer<TBufferWriter> writer, uint fieldIdDelta, Type? expectedType, LaneBlock? value)
        where TBufferWriter : IBufferWriter<byte>
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteFieldHeader(fieldIdDelta, expectedType, typeof(LaneBlock), WireType.LengthPrefixed);
        writer.WriteVarUInt32((uint)(value.Values.Length * sizeof(double) + sizeof(int)));
        writer.WriteInt32(value.Address);
        writer.Write(MemoryMarshal.AsBytes(value.Values.AsSpan()));
        ReferenceCodec.MarkValueField(writer.Session);
    }

    public LaneBlock ReadValue<TInput>(ref Reader<TInput> reader, Field field)
    {
        field.EnsureWireType(WireType.LengthPrefixed);
        ReferenceCodec.MarkValueField(reader.Session);
        var bytes = reader.ReadVarUInt32();
        if (bytes < sizeof(int) || bytes > reader.Length)
        {
            throw new InvalidDataException("a lane block does not fit into its message");
        }

        var address = reader.ReadInt32();
        var values = new double[(bytes - sizeof(int)) / sizeof(double)];
        reader.ReadBytes(MemoryMarshal.AsBytes(values.AsSpan()));
        return new LaneBlock(address, values);
    }
}

/// <summary>A copier that returns the original object. This is safe because a lane block is immutable.</summary>
[RegisterCopier]
internal sealed class LaneBlockCopier : IDeepCopier<LaneBlock>
{
    public LaneBlock? DeepCopy(LaneBlock? input, CopyContext context) => input;
}
