using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace ScenarioGrid.Engine.Reuse;

/// <summary>The place of a record.</summary>
internal sealed record StoredRecord(string File, long Offset, RecordHeader Header);

/// <summary>A bounded folder of <see cref="ValueRecord"/>s, which many threads and processes may use.</summary>
/// <remarks>
/// Each process appends to files of its own and keeps none of them open, so any file may be deleted at any moment. The
/// files that were used longest ago give way to new ones. No error of the file system reaches the caller.
/// </remarks>
/// <param name="path">The folder. Its other files are left alone.</param>
/// <param name="maxBytes">The total size of the files.</param>
internal sealed class ValueFolder(string path, long maxBytes) : IRecordStore
{
    private const string Extension = ".values";
    private const int MaxFiles = 2048;

    /// <summary>The number of full files that fit into the folder.</summary>
    private const int FullFiles = 64;

    /// <summary>The free space that is left to the results of runs.</summary>
    private const long MinFreeBytes = 256L << 20;

    /// <summary>The number of systems whose records a long-lived process remembers.</summary>
    private const int MaxSystems = 32;

    /// <summary>The number of a system's records after which its older files are not searched.</summary>
    private const int MaxRecords = 100_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<ulong, SystemFiles> _systems = [];
    private bool _isReadOnly;

    public int MaxRecordBytes => ValueRecord.MaxBytes / 2;

    /// <summary>Deletes the records in a folder.</summary>
    public static void Clear(string folder) => new ValueFolder(folder, maxBytes: 0).MakeRoom(bytes: 0);

    /// <summary>Waits for a record that is being added, and discards all later ones.</summary>
    public void StopWriting()
    {
        lock (_lock)
        {
            _isReadOnly = true;
        }
    }

    public IEnumerable<ListedRecord> List(SimulationKey key)
    {
        lock (_lock)
        {
            var records = Open(key.System).Records.GetValueOrDefault(key.Case) ?? [];
            return records.ConvertAll(record => new ListedRecord(record.Header, () => Read(key, record)));
        }
    }

    private ulong[]? Read(SimulationKey key, StoredRecord record)
    {
        try
        {
            var words = GC.AllocateUninitializedArray<ulong>(record.Header.Bytes / sizeof(ulong));
            using var file = OpenFile(record.File, FileMode.Open, FileAccess.Read);
            var length = RandomAccess.Read(file, MemoryMarshal.AsBytes(words.AsSpan()), record.Offset);
            lock (_lock)
            {
                if (Open(key.System).Used.Add(record.File))
                {
                    Try(() => File.SetLastWriteTimeUtc(record.File, DateTime.UtcNow));
                }
            }

            return length == record.Header.Bytes ? words : null;
        }
        catch (Exception e) when (IsFileError(e))
        {
            return null;
        }
    }

    public void Add(SimulationKey key, ulong[] words)
    {
        lock (_lock)
        {
            var system = Open(key.System);
            if (!_isReadOnly && system.IsWritable && !Try(() => Append(system, words)))
            {
                // On a full disk, the run needs the space. A file that has merely been evicted is begun again.
                system.IsWritable = system.Written is { } written && system.Length > 0 && !File.Exists(written);
                system.Written = null;
                if (!system.IsWritable)
                {
                    system.Files.ForEach(file => Try(() => File.Delete(file)));
                }
            }
        }
    }

    private static SafeFileHandle OpenFile(string file, FileMode mode, FileAccess access) =>
        File.OpenHandle(file, mode, access, FileShare.ReadWrite | FileShare.Delete);

    /// <remarks>.NET reports an exceeded limit on the size of files as an argument that is out of range.</remarks>
    private static bool IsFileError(Exception e) =>
        e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException;

    private static bool Try(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (Exception e) when (IsFileError(e))
        {
            return false;
        }
    }

    private static void Scan(FileInfo file, SystemFiles system)
    {
        using var handle = OpenFile(file.FullName, FileMode.Open, FileAccess.Read);
        Span<byte> bytes = stackalloc byte[RecordHeader.Size];
        var offset = 0L;
        while (RandomAccess.Read(handle, bytes, offset) == bytes.Length
            && MemoryMarshal.Read<RecordHeader>(bytes) is { IsPlausible: true } header
            && offset + header.Bytes <= file.Length)
        {
            system.Add(new StoredRecord(file.FullName, offset, header));
            offset += header.Bytes;
        }
    }

    private void Append(SystemFiles system, ulong[] words)
    {
        var header = RecordHeader.Read(words);
        if (header.Bytes > maxBytes)
        {
            return;
        }

        var fileBytes = Math.Max(maxBytes / FullFiles, header.Bytes);
        if (system.Written is null || system.Length + header.Bytes > fileBytes)
        {
            system.Length = 0;
            system.Written = Create(system, fileBytes);
        }

        using var file = OpenFile(system.Written, FileMode.Open, FileAccess.Write);
        RandomAccess.Write(file, MemoryMarshal.AsBytes(words.AsSpan()), system.Length);
        system.Add(new StoredRecord(system.Written, system.Length, header));
        system.Length += header.Bytes;
    }

    private string Create(SystemFiles system, long bytes)
    {
        MakeRoom(bytes);
        var freeBytes = long.MaxValue;
        Try(() => freeBytes = new DriveInfo(path).AvailableFreeSpace);
        if (freeBytes < MinFreeBytes + bytes)
        {
            throw new IOException($"The disk of {path} is nearly full.");
        }

        var name = system.Prefix + RandomNumberGenerator.GetHexString(16, lowercase: true) + Extension;
        var file = Path.Combine(path, name);
        OpenFile(file, FileMode.CreateNew, FileAccess.Write).Dispose();
        system.Files.Add(file);
        system.Used.Add(file);
        return file;
    }

    private void MakeRoom(long bytes)
    {
        foreach (var (index, file) in ListFiles(prefix: "").Index())
        {
            bytes += file.Length;
            if (bytes >= maxBytes || index >= MaxFiles)
            {
                Try(file.Delete);
            }
        }
    }

    /// <summary>Returns the files, beginning with the one that was used last.</summary>
    private List<FileInfo> ListFiles(string prefix)
    {
        List<FileInfo> files = [];
        Try(() => files.AddRange(new DirectoryInfo(path).EnumerateFiles($"{prefix}*{Extension}")));
        return [.. files.Where(file => file.Exists).OrderByDescending(file => file.LastWriteTimeUtc)];
    }

    private SystemFiles Open(ulong hash)
    {
        if (_systems.TryGetValue(hash, out var system))
        {
            return system;
        }

        if (_systems.Count == MaxSystems)
        {
            _systems.Clear();
        }

        system = new SystemFiles(FormattableString.Invariant($"{hash:x16}-"));
        _systems[hash] = system;

        // Pipes and devices have length 0, and a link could lead to one of them.
        var files = ListFiles(system.Prefix)
            .Where(file => file.Length > 0 && !file.Attributes.HasFlag(FileAttributes.ReparsePoint));
        foreach (var file in files.TakeWhile(_ => system.Records.Count < MaxRecords))
        {
            Try(() => Scan(file, system));
        }

        return system;
    }

    /// <summary>What this process knows of the files of one system.</summary>
    private sealed class SystemFiles(string prefix)
    {
        public string Prefix => prefix;

        public Dictionary<UInt128, List<StoredRecord>> Records { get; } = [];

        /// <summary>The files that count as recently used.</summary>
        public HashSet<string> Used { get; } = [];

        /// <summary>The files that this process has created.</summary>
        public List<string> Files { get; } = [];

        /// <summary>The file to which this process appends, or null.</summary>
        public string? Written { get; set; }

        /// <summary>The length of that file.</summary>
        public long Length { get; set; }

        public bool IsWritable { get; set; } = true;

        public void Add(StoredRecord record) =>
            (CollectionsMarshal.GetValueRefOrAddDefault(Records, record.Header.Case, out _) ??= []).Add(record);
    }
}
