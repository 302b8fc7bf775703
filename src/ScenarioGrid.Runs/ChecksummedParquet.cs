using System.Buffers.Binary;
using System.Security.Cryptography;
using Parquet;
using Parquet.Schema;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Decoding;

namespace ScenarioGrid.Runs;

/// <summary>Reads and writes Parquet files with a checksum over all their bytes.</summary>
/// <remarks>
/// The checksum block lies between the data and the footer, where Parquet readers ignore it. It consists of a marker
/// and the SHA-256 of the file without the block. A file without the block is accepted unchecked.
/// </remarks>
public static class ChecksummedParquet
{
    /// <summary>A Parquet file ends with the length of its footer and the text "PAR1", four bytes each.</summary>
    private const int TailBytes = 8;

    /// <summary>The size of the checksum block: the eight bytes of the marker, and the hash.</summary>
    private const int ChecksumBytes = 8 + SHA256.HashSizeInBytes;

    /// <summary>The options for large tables.</summary>
    public static ParquetOptions Compressed { get; } = new()
    {
        CompressionMethod = CompressionMethod.Zstd,
        CompressionLevel = System.IO.Compression.CompressionLevel.Fastest,
    };

    private static ReadOnlySpan<byte> Marker => "SG-SHA-2"u8;

    /// <summary>Writes a file with one row group.</summary>
    /// <param name="to">The destination, which need not be seekable.</param>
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
        var footer = FindFooter(bytes);
        to.Write(bytes.AsSpan(0, footer));
        to.Write(Marker);
        to.Write(SHA256.HashData(bytes));
        to.Write(bytes.AsSpan(footer));
    }

    /// <summary>Opens a file after verifying its checksum.</summary>
    /// <param name="path">The file.</param>
    /// <param name="expectedBytes">The size of the plain values that the campaign can have produced.</param>
    /// <exception cref="InvalidDataException">The file is damaged or its checksum does not match.</exception>
    public static ParquetFile Open(string path, double expectedBytes = 0) =>
        Open(BoundedFile.ReadToLength(path), expectedBytes);

    /// <summary>Opens the content of a file, like <see cref="Open(string, double)"/>.</summary>
    internal static ParquetFile Open(byte[] content, double expectedBytes) =>
        new(new MemoryStream(Verify(content)), expectedBytes);

    private static byte[] Verify(byte[] bytes)
    {
        var checksumStart = FindFooter(bytes) - ChecksumBytes;
        if (checksumStart < 0 || !bytes.AsSpan(checksumStart, Marker.Length).SequenceEqual(Marker))
        {
            return bytes;
        }

        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(bytes.AsSpan(0, checksumStart));
        hash.AppendData(bytes.AsSpan(checksumStart + ChecksumBytes));
        var storedHash = bytes.AsSpan(checksumStart + Marker.Length, SHA256.HashSizeInBytes);
        return hash.GetHashAndReset().AsSpan().SequenceEqual(storedHash)
            ? bytes
            : throw new InvalidDataException("its checksum does not match");
    }

    /// <summary>Returns the offset of the footer, whose length is stored before the last four bytes.</summary>
    private static int FindFooter(byte[] file)
    {
        var tail = file.Length - TailBytes;
        var length = tail < 0 ? -1 : BinaryPrimitives.ReadInt32LittleEndian(file.AsSpan(tail));
        return length >= 0 && length <= tail
            ? tail - length
            : throw new InvalidDataException("its footer is incomplete");
    }
}
