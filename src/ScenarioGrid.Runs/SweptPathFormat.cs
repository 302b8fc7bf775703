using System.Globalization;
using System.IO.Compression;
using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Runs;

/// <summary>The form in which a cluster keeps the values of a cell's paths until its decision is made.</summary>
public static class SweptPathFormat
{
    /// <summary>The length that marks a measure without values.</summary>
    private const int Missing = -1;

    /// <summary>Returns a checksum followed by the compressed values.</summary>
    /// <param name="cases">The values of each case of a cell.</param>
    /// <param name="resultHash">The hash of the cell's result, which the checksum covers too.</param>
    public static byte[] Write(IReadOnlyList<StressCasePaths> cases, ulong resultHash)
    {
        using var bytes = new MemoryStream();
        using (var writer = new BinaryWriter(new DeflateStream(bytes, CompressionLevel.Fastest)))
        {
            writer.Write(cases.Count);
            foreach (var (settings, values) in cases)
            {
                writer.Write(values.Length);
                foreach (var column in values.Prepend(settings))
                {
                    writer.Write(column?.Length ?? Missing);
                    writer.Write(MemoryMarshal.AsBytes(column.AsSpan()));
                }
            }
        }

        return Checksum.Prepend(bytes.ToArray(), resultHash.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Reads values. Returns none if they are empty or damaged, or belong to another result.</summary>
    public static IReadOnlyList<StressCasePaths> Read(byte[] bytes, ulong resultHash)
    {
        if (Checksum.Verify(bytes, resultHash.ToString(CultureInfo.InvariantCulture)) is not { } content)
        {
            return [];
        }

        using var reader = new BinaryReader(new DeflateStream(new MemoryStream(content), CompressionMode.Decompress));
        var cases = new StressCasePaths[reader.ReadInt32()];
        for (var index = 0; index < cases.Length; index++)
        {
            var measures = reader.ReadInt32();
            var settings = ReadColumn(reader)!;
            cases[index] = new(settings, [.. Enumerable.Range(0, measures).Select(_ => ReadColumn(reader))]);
        }

        return cases;
    }

    private static double[]? ReadColumn(BinaryReader reader)
    {
        var length = reader.ReadInt32();
        var column = length == Missing ? null : new double[length];
        reader.ReadExactly(MemoryMarshal.AsBytes(column.AsSpan()));
        return column;
    }
}
