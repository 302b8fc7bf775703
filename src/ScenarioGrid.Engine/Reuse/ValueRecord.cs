using System.Numerics;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Engine.Reuse;

/// <summary>The start of a stored record, which has the values of some columns on consecutive paths.</summary>
/// <param name="Case">See <see cref="SimulationKey.Case"/>.</param>
/// <param name="FirstPath">The number of the first path.</param>
/// <param name="Paths">The number of paths.</param>
/// <param name="Columns">The number of columns.</param>
/// <param name="Bytes">The length of the whole record.</param>
[StructLayout(LayoutKind.Sequential, Size = Size)]
public readonly record struct RecordHeader(UInt128 Case, int FirstPath, int Paths, int Columns, int Bytes)
{
    public const int Size = 32;

    /// <summary>False if the header is certainly damaged.</summary>
    public bool IsPlausible => FirstPath >= 0 && Paths > 0 && Paths <= int.MaxValue - FirstPath && Columns > 0
        && Bytes is > Size and <= ValueRecord.MaxBytes && Bytes % sizeof(long) == 0;

    public int EndPath => FirstPath + Paths;

    /// <summary>Returns the header of a record.</summary>
    public static RecordHeader Read(ulong[] words) =>
        MemoryMarshal.Read<RecordHeader>(MemoryMarshal.AsBytes(words.AsSpan()));
}

/// <summary>The form in which simulated values are stored.</summary>
/// <remarks>
/// A record consists of 64-bit words: the <see cref="RecordHeader"/>, the columns and a checksum. A column is its id,
/// its length and its values. It has a single value if that is the same on every path.
/// </remarks>
internal static class ValueRecord
{
    public const int MaxBytes = 64 << 20;

    private const int HeaderWords = RecordHeader.Size / sizeof(ulong);
    private const int ColumnHeaderWords = 2;

    /// <summary>Returns the most paths that one record should have. It is 0 if there are too many columns.</summary>
    public static int GetMaxPaths(int columns, int maxBytes) =>
        Math.Max(0, maxBytes / sizeof(double) / columns - ColumnHeaderWords);

    /// <summary>Returns a record.</summary>
    /// <param name="key">The simulation.</param>
    /// <param name="firstPath">The number of the first path.</param>
    /// <param name="ids">The id of each column.</param>
    /// <param name="columns">The values of each column.</param>
    public static ulong[] Write(UInt128 key, int firstPath, ulong[] ids, ReadOnlyMemory<double>[] columns)
    {
        var stored = Array.ConvertAll(columns, column => IsConstant(column.Span) ? column[..1] : column);
        var words = new ulong[HeaderWords + stored.Sum(column => ColumnHeaderWords + column.Length) + 1];
        var header = new RecordHeader(key, firstPath, columns[0].Length, ids.Length, words.Length * sizeof(ulong));
        MemoryMarshal.Write(MemoryMarshal.AsBytes(words.AsSpan()), header);
        var at = HeaderWords;
        foreach (var (id, column) in ids.Zip(stored))
        {
            words[at++] = id;
            words[at++] = (ulong)column.Length;
            MemoryMarshal.Cast<double, ulong>(column.Span).CopyTo(words.AsSpan(at));
            at += column.Length;
        }

        words[^1] = ComputeChecksum(words.AsSpan(..^1));
        return words;
    }

    /// <summary>Returns the place of each column's values by its id, or null if the record is damaged.</summary>
    public static Dictionary<ulong, Range>? FindColumns(ulong[] words, RecordHeader expected)
    {
        if (words.Length <= HeaderWords || RecordHeader.Read(words) != expected
            || words[^1] != ComputeChecksum(words.AsSpan(..^1)))
        {
            return null;
        }

        var columns = new Dictionary<ulong, Range>();
        var at = HeaderWords;
        while (at + ColumnHeaderWords < words.Length - 1)
        {
            var length = words[at + 1] == 1 ? 1 : expected.Paths;
            var start = at + ColumnHeaderWords;
            if (length >= words.Length - start)
            {
                return null;
            }

            columns[words[at]] = start..(start + length);
            at = start + length;
        }

        return columns;
    }

    /// <summary>Copies the values of a stored column, without those of its first paths.</summary>
    public static void Copy(ReadOnlySpan<ulong> column, int skippedPaths, Span<double> to)
    {
        var values = MemoryMarshal.Cast<ulong, double>(column);
        if (values is [var constant])
        {
            to.Fill(constant);
        }
        else
        {
            values.Slice(skippedPaths, to.Length).CopyTo(to);
        }
    }

    /// <remarks>It compares bits, because 0 and -0 can give different results.</remarks>
    private static bool IsConstant(ReadOnlySpan<double> values) =>
        !MemoryMarshal.Cast<double, long>(values).ContainsAnyExcept(BitConverter.DoubleToInt64Bits(values[0]));

    private static ulong ComputeChecksum(ReadOnlySpan<ulong> words)
    {
        var crc = uint.MaxValue;
        var sum = 0ul;
        foreach (var word in words)
        {
            crc = BitOperations.Crc32C(crc, word);
            sum += crc;
        }

        return sum << 32 | crc;
    }
}
