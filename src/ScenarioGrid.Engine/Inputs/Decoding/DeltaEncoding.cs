using System.Buffers.Binary;

namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>The parts of Parquet's delta encodings whose memory the header of a page does not reveal.</summary>
/// <remarks>Source: Encodings.md in the Apache Parquet format.</remarks>
internal static class DeltaEncoding
{
    private const string Subject = "a delta-encoded page";

    /// <summary>The largest number of values in a block. Common writers use 128 to 2,048.</summary>
    private const int MaxBlockSize = 1 << 16;

    /// <summary>Reads and checks the size of a block and its number of miniblocks.</summary>
    public static (int BlockSize, int Miniblocks) ReadLayout(BinaryReader from)
    {
        var blockSize = from.Read7BitEncodedInt();
        var miniblocks = from.Read7BitEncodedInt();
        DecodingBudget.Require(miniblocks > 0 && miniblocks <= blockSize && blockSize <= MaxBlockSize, Subject);
        return (blockSize, miniblocks);
    }

    /// <summary>Converts texts that each repeat a prefix of the previous one to the plain encoding.</summary>
    /// <param name="from">The values in the encoding DELTA_BYTE_ARRAY.</param>
    /// <param name="hasLengths">Whether each plain value is preceded by its length.</param>
    /// <param name="reserve">Accounts for a number of bytes and returns it.</param>
    public static byte[] ExpandPrefixes(BinaryReader from, bool hasLengths, Func<long, int> reserve)
    {
        var prefixes = ReadLengths(from, reserve);
        var suffixes = ReadLengths(from, reserve);
        DecodingBudget.Require(prefixes.Length == suffixes.Length, Subject);
        var lengthBytes = hasLengths ? sizeof(int) : 0L;
        var plain = new byte[reserve(prefixes.Zip(suffixes, (prefix, suffix) => lengthBytes + prefix + suffix).Sum())];
        var rest = plain.AsSpan();
        var previous = Span<byte>.Empty;
        foreach (var (prefix, suffix) in prefixes.Zip(suffixes))
        {
            if (hasLengths)
            {
                BinaryPrimitives.WriteInt32LittleEndian(rest, prefix + suffix);
                rest = rest[sizeof(int)..];
            }

            previous[..prefix].CopyTo(rest);
            from.ReadExactly(rest.Slice(prefix, suffix));
            previous = rest[..(prefix + suffix)];
            rest = rest[previous.Length..];
        }

        return plain;
    }

    /// <summary>Reads lengths in the encoding DELTA_BINARY_PACKED.</summary>
    private static int[] ReadLengths(BinaryReader from, Func<long, int> reserve)
    {
        var (blockSize, miniblocks) = ReadLayout(from);
        var miniblockSize = blockSize / miniblocks;
        var count = reserve((long)from.Read7BitEncodedInt() * sizeof(int)) / sizeof(int);
        var lengths = new List<int>(count) { (int)ThriftReader.ReadZigzag(from) };
        while (lengths.Count < count)
        {
            var minDelta = (int)ThriftReader.ReadZigzag(from);
            foreach (var width in from.ReadBytes(miniblocks).TakeWhile(_ => lengths.Count < count))
            {
                DecodingBudget.Require(width <= 8 * sizeof(int), Subject);
                var packed = from.ReadBytes(miniblockSize * width / 8);
                for (var index = 0; index < miniblockSize && lengths.Count < count; index++)
                {
                    lengths.Add(lengths[^1] + minDelta + ReadBits(packed, index * width, width));
                }
            }
        }

        int[] read = [.. lengths.Take(count)];
        DecodingBudget.Require(Array.TrueForAll(read, length => length >= 0), Subject);
        return read;
    }

    private static int ReadBits(byte[] packed, int start, int width)
    {
        var value = 0;
        for (var bit = 0; bit < width; bit++)
        {
            var (index, shift) = Math.DivRem(start + bit, 8);
            value |= ((packed[index] >> shift) & 1) << bit;
        }

        return value;
    }
}
