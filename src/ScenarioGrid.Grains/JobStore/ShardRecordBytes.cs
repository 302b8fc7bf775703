namespace ScenarioGrid.Grains.JobStore;

/// <content>Binary serialisation of the shard record.</content>
internal sealed partial class ShardRecord
{
    private const byte Format = 1;

    /// <summary>Serialises the record.</summary>
    public byte[] ToBytes()
    {
        using var bytes = new MemoryStream(128 + Count * sizeof(ulong));
        using var writer = new BinaryWriter(bytes);
        writer.Write(Format);
        writer.Write(Count);
        writer.Write(_token);
        _done.Write(writer);
        _failed.Write(writer);
        _abandoned.Write(writer);
        foreach (var index in _done.Indices)
        {
            writer.Write(_hashes[index]);
        }

        writer.Write(_leases.Count);
        _leases.ForEach(l => l.Write(writer));
        writer.Write(_failures.Count);
        foreach (var (index, failures) in _failures)
        {
            writer.Write(index);
            writer.Write(failures.Attempts);
            writer.Write(failures.Deaths);
            writer.Write(failures.Errors);
            writer.Write(failures.LastDeadSilo ?? "");
            writer.Write(string.Join(' ', failures.FailedOn ?? []));
        }

        if (!Verification.IsEmpty)
        {
            Verification.Write(writer);
        }

        return bytes.ToArray();
    }

    /// <summary>Deserialises a record.</summary>
    /// <exception cref="InvalidDataException">The bytes have an unsupported format.</exception>
    public static ShardRecord Read(byte[] bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        var format = reader.ReadByte();
        if (format != Format)
        {
            throw new InvalidDataException($"the shard record has format {format}; this engine reads format {Format}");
        }

        var record = new ShardRecord(reader.ReadInt32())
        {
            _token = reader.ReadInt64(), _done = CellSet.Read(reader), _failed = CellSet.Read(reader),
            _abandoned = CellSet.Read(reader),
        };
        foreach (var index in record._done.Indices)
        {
            record._hashes[index] = reader.ReadUInt64();
        }

        for (var remaining = reader.ReadInt32(); remaining > 0; remaining--)
        {
            record._leases.Add(ShardLease.Read(reader));
        }

        for (var remaining = reader.ReadInt32(); remaining > 0; remaining--)
        {
            record._failures[reader.ReadInt32()] = new CellFailures(
                reader.ReadInt32(), reader.ReadInt32(), reader.ReadInt32(),
                reader.ReadString() is { Length: > 0 } lastDeadSilo ? lastDeadSilo : null,
                reader.ReadString() is { Length: > 0 } failedOn ? failedOn.Split(' ') : null);
        }

        if (reader.BaseStream.Position < bytes.Length)
        {
            record.Verification = ReplicaVerification.Read(reader, record.Count);
        }

        return record;
    }
}
