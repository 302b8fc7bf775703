using System.Buffers.Binary;
using System.Security.Cryptography;
using Parquet;
using Parquet.Schema;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Storage;

/// <summary>Parquet files of a run with a checksum over every byte, so that what is read back is what was
/// written.</summary>
/// <remarks>
/// The seal stands between the data and the footer, where no reader of Parquet looks: a mark, then the SHA-256 of the
/// file without the seal. A file without one is taken as it is: older versions wrote none.
/// </remarks>
public static class ChecksummedParquet
{
    private const int TailBytes = 8;
    private const int SealBytes = 8 + SHA256.HashSizeInBytes;

    /// <summary>For tables that are large.</summary>
    public static ParquetOptions Compressed { get; } = new()
    {
        CompressionMethod = CompressionMethod.Zstd,
        CompressionLevel = System.IO.Compression.CompressionLevel.Fastest,
    };

    private static ReadOnlySpan<byte> Mark => "SG-SHA-2"u8;

    /// <summary>Writes one group of rows.</summary>
    /// <param name="to">Where to; needs no position of its own.</param>
    /// <param name="fields">The columns.</param>
    /// <param name="columns">Writes every column.</param>
    /// <param name="options">Compression, or null.</param>
    public static async Task WriteAsync(
        Stream to, IReadOnlyList<Field> fields, Func<ParquetRowGroupWriter, Task> columns,
        ParquetOptions? options = null)
    {
        using var file = new MemoryStream();
        await using (var writer = await ParquetWriter.CreateAsync(new ParquetSchema(fields), file, options))
        {
            using var group = writer.CreateRowGroup();
            await columns(group);
        }

        var bytes = file.ToArray();
        var footer = FooterOf(bytes);
        to.Write(bytes.AsSpan(0, footer));
        to.Write(Mark);
        to.Write(SHA256.HashData(bytes));
        to.Write(bytes.AsSpan(footer));
    }

    /// <summary>The bytes of a file, when they are those that were written.</summary>
    /// <exception cref="InvalidDataException">They are not.</exception>
    public static byte[] Read(string path)
    {
        var bytes = BoundedFile.ReadToLength(path);
        var seal = FooterOf(bytes) - SealBytes;
        if (seal < 0 || !bytes.AsSpan(seal, Mark.Length).SequenceEqual(Mark))
        {
            return bytes;
        }

        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(bytes.AsSpan(0, seal));
        hash.AppendData(bytes.AsSpan(seal + SealBytes));
        return hash.GetHashAndReset().AsSpan().SequenceEqual(bytes.AsSpan(seal + Mark.Length, SHA256.HashSizeInBytes))
            ? bytes
            : throw new InvalidDataException("its bytes are not those that were written");
    }

    /// <summary>Where the footer begins; its length stands before the last four bytes.</summary>
    private static int FooterOf(byte[] file)
    {
        var tail = file.Length - TailBytes;
        var length = tail < 0 ? -1 : BinaryPrimitives.ReadInt32LittleEndian(file.AsSpan(tail));
        return length >= 0 && length <= tail
            ? tail - length
            : throw new InvalidDataException("it has no whole footer");
    }
}
