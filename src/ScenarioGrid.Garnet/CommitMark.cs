using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace ScenarioGrid.Garnet;

/// <summary>The file that holds the committed end of the log, and keeps a second store out of the folder.</summary>
/// <remarks>
/// Version 1 has the end alone. Version 2 appends the size of the log's files, because Garnet needs it to read them and
/// does not store it. The end never falls, so a kill at any point leaves a mark that the log has reached.
/// </remarks>
internal sealed class CommitMark
{
    /// <summary>The size of a page of the log, which is the least. Garnet deletes only whole files.</summary>
    private const long SmallSegmentBytes = 32L << 20;

    private const long Version1SegmentBytes = 1L << 30;

    private readonly SafeFileHandle _file;

    /// <summary>Locks the mark of a folder, and brings it to the present version.</summary>
    /// <exception cref="IOException">Another store uses the folder.</exception>
    public CommitMark(string folder, string logFolder)
    {
        try
        {
            var path = Path.Combine(folder, "committed");
            _file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException e)
        {
            throw new IOException($"cannot lock {folder}; stop any other store that uses it ({e.Message})", e);
        }

        Span<long> fields = [0, 0];
        RandomAccess.Read(_file, MemoryMarshal.AsBytes(fields), fileOffset: 0);
        SegmentBytes = fields[1] > 0 ? fields[1] : ChooseSegmentBytes(logFolder);
        Write(fields[0]);
        RandomAccess.FlushToDisk(_file);
    }

    /// <summary>The address up to which the log was committed.</summary>
    public long End { get; private set; }

    /// <summary>The size of each file of the log.</summary>
    public long SegmentBytes { get; }

    public void Write(long end)
    {
        ReadOnlySpan<long> fields = [end, SegmentBytes];
        RandomAccess.Write(_file, MemoryMarshal.AsBytes(fields), fileOffset: 0);
        End = end;
    }

    /// <summary>Returns the small size, unless a log of version 1 has outgrown it.</summary>
    private static long ChooseSegmentBytes(string logFolder) =>
        new FileInfo(Path.Combine(logFolder, "aof.log.0")) is { Exists: true, Length: > SmallSegmentBytes }
            ? Version1SegmentBytes
            : SmallSegmentBytes;
}
