using System.Buffers.Binary;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The binary format in which the HTTP API returns a page of results.</summary>
/// <remarks>
/// All numbers are little-endian.
/// <code>
/// int64 next      the position at which the next page starts
/// byte  complete  1 if this page and the earlier ones contain a result for every cell of the shard
/// int32 count     the number of batches
/// for each batch: int32 length, followed by that many bytes (see PackedResults)
/// </code>
/// </remarks>
public static class ShardPageFormat
{
    public const string ContentType = "application/octet-stream";

    private const int HeaderBytes = sizeof(long) + 1 + sizeof(int);

    /// <summary>Serialises a page.</summary>
    public static byte[] Write(ShardPage page)
    {
        var bytes = new byte[HeaderBytes + page.Batches.Sum(b => sizeof(int) + b.Length)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, page.Next);
        bytes[sizeof(long)] = page.IsComplete ? (byte)1 : (byte)0;
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(sizeof(long) + 1), page.Batches.Length);
        var rest = bytes.AsSpan(HeaderBytes);
        foreach (var batch in page.Batches)
        {
            BinaryPrimitives.WriteInt32LittleEndian(rest, batch.Length);
            batch.CopyTo(rest[sizeof(int)..]);
            rest = rest[(sizeof(int) + batch.Length)..];
        }

        return bytes;
    }

    /// <summary>Deserialises a page.</summary>
    /// <exception cref="FormatException">The bytes are not exactly one page.</exception>
    public static ShardPage Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < HeaderBytes)
        {
            throw new FormatException($"A page of results needs at least {HeaderBytes} bytes, but has {bytes.Length}.");
        }

        var next = BinaryPrimitives.ReadInt64LittleEndian(bytes);
        var isComplete = bytes[sizeof(long)] == 1;
        var count = BinaryPrimitives.ReadInt32LittleEndian(bytes[(sizeof(long) + 1)..]);
        var rest = bytes[HeaderBytes..];
        var batches = new List<byte[]>();
        for (var i = 0; i < count; i++)
        {
            var length = rest.Length < sizeof(int) ? -1 : BinaryPrimitives.ReadInt32LittleEndian(rest);
            if (length < 0 || length > rest.Length - sizeof(int))
            {
                throw new FormatException($"Batch {i} of {count} in a page of results is cut off.");
            }

            batches.Add(rest.Slice(sizeof(int), length).ToArray());
            rest = rest[(sizeof(int) + length)..];
        }

        return count >= 0 && rest.IsEmpty
            ? new([.. batches], next, isComplete)
            : throw new FormatException($"A page of results with {count} batches has {rest.Length} bytes too many.");
    }
}
