using System.IO.Compression;
using System.Security.Cryptography;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The compressed format in which the results of several cells are stored and sent to clients as one entry.
/// </summary>
/// <remarks>
/// An entry consists of a format byte, the first 8 bytes of the payload's SHA-256, and the payload.
/// </remarks>
public static class PackedResults
{
    private const byte Format = 2;

    /// <summary>Maximum uncompressed size of the results in one entry, in bytes.</summary>
    private const int MaxEntryBytes = 1 << 28;

    /// <summary>The largest ratio that the Deflate format can reach.</summary>
    private const long MaxCompressionRatio = 1032;

    private const int HeaderBytes = 1 + sizeof(ulong);

    /// <summary>Packs serialised results (<see cref="CellResult.ToBytes"/>), at most one per cell of a shard.</summary>
    public static byte[] Pack(IReadOnlyList<byte[]> results)
    {
        using var packed = new MemoryStream();
        packed.Write(stackalloc byte[HeaderBytes]);
        using (var deflate = new DeflateStream(packed, CompressionLevel.Fastest))
        using (var writer = new BinaryWriter(deflate))
        {
            writer.Write(results.Count);
            foreach (var result in results)
            {
                writer.Write(result.Length);
            }

            writer.Write(Transpose([.. results]));
        }

        var entry = packed.ToArray();
        entry[0] = Format;
        BitConverter.TryWriteBytes(entry.AsSpan(1), ComputeHash(entry.AsSpan(HeaderBytes)));
        return entry;
    }

    /// <summary>Decompresses an entry into its serialised results.</summary>
    /// <exception cref="InvalidDataException">The entry is damaged or has an unknown format.</exception>
    public static byte[][] Unpack(byte[] entry)
    {
        if (entry.Length < HeaderBytes || entry[0] != Format)
        {
            throw new InvalidDataException("the result entry has an unknown format");
        }

        if (BitConverter.ToUInt64(entry, 1) != ComputeHash(entry.AsSpan(HeaderBytes)))
        {
            throw new InvalidDataException("the result entry does not match its checksum");
        }

        try
        {
            using var packed = new MemoryStream(entry, HeaderBytes, entry.Length - HeaderBytes);
            using var reader = new BinaryReader(new DeflateStream(packed, CompressionMode.Decompress));
            var lengths = new int[CheckRange(reader.ReadInt32(), Shard.Capacity)];
            var maxLength = (int)Math.Min(MaxEntryBytes, MaxCompressionRatio * entry.Length);
            var totalLength = 0;
            for (var i = 0; i < lengths.Length; i++)
            {
                lengths[i] = CheckRange(reader.ReadInt32(), maxLength - totalLength);
                totalLength += lengths[i];
            }

            var transposed = reader.ReadBytes(totalLength);
            return transposed.Length == totalLength
                ? Untranspose(transposed, lengths)
                : throw new InvalidDataException("the result entry is truncated");
        }
        catch (EndOfStreamException e)
        {
            throw new InvalidDataException("the result entry is truncated", e);
        }
    }

    /// <summary>Reads the results of an entry.</summary>
    /// <exception cref="InvalidDataException">The entry is damaged.</exception>
    public static IReadOnlyList<CellResult> Read(byte[] entry) => [.. Unpack(entry).Select(r => CellResult.Read(r))];

    /// <summary>
    /// Reads the results of an entry, or returns none if it is damaged. The audit recomputes damaged results.
    /// </summary>
    public static IReadOnlyList<CellResult> ReadOrEmpty(byte[] entry)
    {
        try
        {
            return Read(entry);
        }
        catch (InvalidDataException)
        {
            return [];
        }
    }

    private static int CheckRange(int number, int max) => number >= 0 && number <= max
        ? number
        : throw new InvalidDataException($"the result entry contains the length {number}; expected 0 to {max}");

    /// <summary>Computes the hash that a shard record keeps for a result: the first 8 bytes of its SHA-256.</summary>
    public static ulong ComputeHash(ReadOnlySpan<byte> result)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(result, hash);
        return BitConverter.ToUInt64(hash);
    }

    /// <summary>
    /// Transposes the results: the first byte of every result, then the second byte of every result, and so on. The
    /// numbers in neighbouring cells have similar leading bytes, so this order compresses well.
    /// </summary>
    private static byte[] Transpose(byte[][] results)
    {
        var transposed = new byte[results.Sum(r => r.Length)];
        var next = 0;
        for (var offset = 0; next < transposed.Length; offset++)
        {
            foreach (var result in results)
            {
                if (offset < result.Length)
                {
                    transposed[next++] = result[offset];
                }
            }
        }

        return transposed;
    }

    private static byte[][] Untranspose(byte[] transposed, int[] lengths)
    {
        var results = lengths.Select(l => new byte[l]).ToArray();
        var next = 0;
        for (var offset = 0; next < transposed.Length; offset++)
        {
            foreach (var result in results)
            {
                if (offset < result.Length)
                {
                    result[offset] = transposed[next++];
                }
            }
        }

        return results;
    }
}
