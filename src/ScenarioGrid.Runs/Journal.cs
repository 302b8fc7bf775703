using System.Buffers.Binary;
using System.Security.Cryptography;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>
/// An append-only file that holds the results of a shard until its Parquet file is written. Each record has a length
/// and a checksum, so that an incomplete or damaged record is detected and skipped.
/// </summary>
public sealed class Journal : IDisposable
{
    /// <summary>A record's header holds its length in four bytes, followed by its checksum in eight.</summary>
    private const int HeaderBytes = 12;
    private const int BufferBytes = 4096;
    private readonly FileStream _file;
    private readonly bool _isDurable;

    /// <summary>Opens a journal for appending. An incomplete record at the end is removed first.</summary>
    /// <param name="path">The file.</param>
    /// <param name="isDurable">False if records need to survive only a crash of the process, not a power cut.</param>
    /// <exception cref="IOException">The path is a symbolic link, which could lead outside the run.</exception>
    public Journal(string path, bool isDurable = true)
    {
        if (new FileInfo(path).LinkTarget is { } target)
        {
            throw new IOException($"{path} is a link to {target}; delete it and resume the run");
        }

        var (_, length) = Read(path);
        var bufferSize = isDurable ? BufferBytes : 0;
        _isDurable = isDurable;
        _file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.Read, bufferSize);
        _file.SetLength(length);
        _file.Seek(0, SeekOrigin.End);
    }

    /// <summary>The size of the file in bytes.</summary>
    public long Length => _file.Position;

    /// <summary>Returns the valid records and the offset after the last one. A missing file counts as empty.</summary>
    public static (IReadOnlyList<CellResult> Results, long Length) Read(string path)
    {
        var results = new List<CellResult>();
        byte[] bytes;
        try
        {
            bytes = BoundedFile.ReadToLength(path);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return (results, 0);
        }

        var offset = 0;
        var end = 0;
        while (bytes.Length - offset >= HeaderBytes)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(offset));
            if (length <= 0 || length > bytes.Length - offset - HeaderBytes)
            {
                break;
            }

            var record = bytes.AsSpan(offset + HeaderBytes, length);
            var isValid = BinaryPrimitives.ReadUInt64LittleEndian(bytes.AsSpan(offset + 4)) == Checksum(record);
            offset += HeaderBytes + length;
            if (isValid)
            {
                results.Add(CellResult.Read(record));
                end = offset;
            }
        }

        return (results, end);
    }

    /// <summary>Appends results and flushes them.</summary>
    /// <exception cref="IOException">The disk is full. The next reader skips the incomplete record.</exception>
    public void Add(IEnumerable<CellResult> results)
    {
        try
        {
            Append(results);
        }
        catch (ArgumentOutOfRangeException e)
        {
            // .NET reports an exceeded file size limit as an argument that is out of range.
            throw new IOException($"{_file.Name}: {e.Message}", e);
        }
    }

    public void Dispose() => _file.Dispose();

    private void Append(IEnumerable<CellResult> results)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        foreach (var result in results)
        {
            var record = result.ToBytes();
            BinaryPrimitives.WriteInt32LittleEndian(header, record.Length);
            BinaryPrimitives.WriteUInt64LittleEndian(header[4..], Checksum(record));
            _file.Write(header);
            _file.Write(record);
        }

        _file.Flush(flushToDisk: _isDurable);
    }

    private static ulong Checksum(ReadOnlySpan<byte> record) =>
        BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(record));
}
