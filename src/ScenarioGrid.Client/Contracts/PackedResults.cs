using System.IO.Compression;
using System.Security.Cryptography;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The compressed format in which the results of several cells are stored and sent to clients as one entry.
/// </summary>
/// <remarks>
/// An entry consists of a format byte, the first 8 bytes of the payload's SHA-256, and the payload. The payload has
/// the differences of an <see cref="EstimateCoder"/>, followed by a Deflate stream with the layout of each result, the
/// remainders and the coder's tags. A remainder is a result without the numbers that the coder takes.
/// </remarks>
public static class PackedResults
{
    private const byte Format = 3;

    /// <summary>Maximum uncompressed size of the results in one entry, in bytes.</summary>
    private const int MaxEntryBytes = 1 << 28;

    /// <summary>The largest ratio that the Deflate format can reach.</summary>
    private const long MaxCompressionRatio = 1032;

    private const int HeaderBytes = 1 + sizeof(ulong);

    /// <summary>The size of a serialised estimate, which ends with its number of paths.</summary>
    private const int EstimateBytes = EstimateCoder.Bytes + sizeof(int);

    /// <summary>The fastest level that adapts its codes to the frequencies of the tags.</summary>
    private static readonly ZLibCompressionOptions Compression = new() { CompressionLevel = 2 };

    /// <summary>Packs serialised results (<see cref="CellResult.ToBytes"/>), at most one per cell of a shard.</summary>
    public static byte[] Pack(IReadOnlyList<byte[]> results)
    {
        using var layouts = new BinaryWriter(new MemoryStream());
        using var tags = new BinaryWriter(new MemoryStream());
        using var differences = new MemoryStream();
        var coder = new EstimateCoder(results.Sum(result => result.Length));
        var remainders = new byte[results.Count][];
        layouts.Write7BitEncodedInt(results.Count);
        for (var i = 0; i < results.Count; i++)
        {
            var layout = Layout.Find(results[i]);
            layout.Write(layouts);
            remainders[i] = Split(results[i], layout, coder, tags, differences);
        }

        layouts.Write(Transpose(remainders));
        using var packed = new MemoryStream();
        using var writer = new BinaryWriter(packed);
        writer.Write(stackalloc byte[HeaderBytes]);
        writer.Write7BitEncodedInt((int)differences.Length);
        differences.WriteTo(packed);
        using (var deflate = new DeflateStream(packed, Compression, leaveOpen: true))
        {
            ((MemoryStream)layouts.BaseStream).WriteTo(deflate);
            ((MemoryStream)tags.BaseStream).WriteTo(deflate);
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
            return UnpackPayload(entry);
        }
        catch (Exception e) when (e is EndOfStreamException or FormatException)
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

    private static byte[][] UnpackPayload(byte[] entry)
    {
        using var payload = new BinaryReader(new MemoryStream(entry, HeaderBytes, entry.Length - HeaderBytes));
        using var differences = new MemoryStream(payload.ReadBytes(ReadCount(payload, entry.Length)));
        using var deflate = new DeflateStream(payload.BaseStream, CompressionMode.Decompress);
        using var reader = new BinaryReader(new BufferedStream(deflate));
        var layouts = new Layout[ReadCount(reader, Shard.Capacity)];

        // The Deflate stream has at least the number of paths of each estimate.
        var room = (int)Math.Min(MaxEntryBytes, MaxCompressionRatio * entry.Length * EstimateBytes / sizeof(int));
        for (var i = 0; i < layouts.Length; i++)
        {
            layouts[i] = Layout.Read(reader, room);
            room -= layouts[i].Length;
        }

        int[] lengths = [.. layouts.Select(layout => layout.RemainderLength)];
        var transposed = new byte[lengths.Sum()];
        reader.BaseStream.ReadExactly(transposed);
        var coder = new EstimateCoder(layouts.Sum(layout => layout.Length));
        return [.. Untranspose(transposed, lengths)
            .Zip(layouts, (remainder, layout) => Join(remainder, layout, coder, reader, differences))];
    }

    /// <summary>Encodes the estimates of a result and returns its remainder.</summary>
    private static byte[] Split(
        byte[] result, Layout layout, EstimateCoder coder, BinaryWriter tags, Stream differences)
    {
        var remainder = new byte[layout.RemainderLength];
        var read = 0;
        var written = 0;
        coder.BeginResult();
        foreach (var offset in layout.GetEstimateOffsets())
        {
            result.AsSpan(read..offset).CopyTo(remainder.AsSpan(written));
            coder.Write(result.AsSpan(offset), tags, differences);
            written += offset - read;
            read = offset + EstimateCoder.Bytes;
        }

        result.AsSpan(read).CopyTo(remainder.AsSpan(written));
        return remainder;
    }

    private static byte[] Join(
        byte[] remainder, Layout layout, EstimateCoder coder, BinaryReader tags, Stream differences)
    {
        var result = new byte[layout.Length];
        var read = 0;
        var written = 0;
        coder.BeginResult();
        foreach (var offset in layout.GetEstimateOffsets())
        {
            remainder.AsSpan(read, offset - written).CopyTo(result.AsSpan(written));
            coder.Read(result.AsSpan(offset), tags, differences);
            read += offset - written;
            written = offset + EstimateCoder.Bytes;
        }

        remainder.AsSpan(read).CopyTo(result.AsSpan(written));
        return result;
    }

    private static int ReadCount(BinaryReader reader, int max) => CheckRange(reader.Read7BitEncodedInt(), max);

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
        if (results is [var only])
        {
            return only;
        }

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

    /// <summary>The places of the estimates in a serialised result.</summary>
    /// <param name="Length">The size of the result, in bytes.</param>
    /// <param name="Lists">The lengths of the lists of estimates at its end. Each list starts with its length.</param>
    private readonly record struct Layout(int Length, int[] Lists)
    {
        public int RemainderLength => Length - Lists.Sum() * EstimateCoder.Bytes;

        public static Layout Find(byte[] bytes)
        {
            try
            {
                var result = CellResult.Read(bytes);
                return new Layout(bytes.Length, [result.Estimates.Length, .. result.StressCases.Select(c => c.Length)]);
            }
            catch (InvalidDataException)
            {
                return new Layout(bytes.Length, []);
            }
        }

        public static Layout Read(BinaryReader reader, int maxLength)
        {
            var length = ReadCount(reader, maxLength);
            var lists = new int[ReadCount(reader, length / sizeof(int))];
            var room = (length - lists.Length * sizeof(int)) / EstimateBytes;
            for (var i = 0; i < lists.Length; i++)
            {
                lists[i] = ReadCount(reader, room);
                room -= lists[i];
            }

            return new Layout(length, lists);
        }

        public void Write(BinaryWriter writer)
        {
            writer.Write7BitEncodedInt(Length);
            writer.Write7BitEncodedInt(Lists.Length);
            Array.ForEach(Lists, writer.Write7BitEncodedInt);
        }

        public IEnumerable<int> GetEstimateOffsets()
        {
            var offset = Length - Lists.Length * sizeof(int) - Lists.Sum() * EstimateBytes;
            foreach (var count in Lists)
            {
                offset += sizeof(int);
                for (var i = 0; i < count; i++, offset += EstimateBytes)
                {
                    yield return offset;
                }
            }
        }
    }
}
