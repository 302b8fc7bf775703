using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The table that was imported from some files, and the warnings about them.</summary>
internal sealed record DataImport(ImportedData Data, IReadOnlyList<string> Files, IReadOnlyList<Diagnostic> Warnings);

/// <summary>A folder that keeps the imports of large files between commands.</summary>
/// <remarks>An entry is used only by the code that wrote it, and only while every file has the same bytes. Anything
/// that cannot be read or written is a miss, because the cache changes only the speed.</remarks>
/// <param name="folder">An existing folder, which only its owner should be able to read.</param>
internal sealed class ImportCache(string folder)
{
    /// <summary>The size of the files below which an import takes no longer than a look into the cache.</summary>
    public long MinInputBytes { get; init; } = 512 * 1024;

    /// <summary>The size above which the entries that were used longest ago are deleted.</summary>
    public long MaxBytes { get; init; } = 256 * 1024 * 1024;

    /// <summary>Returns the hash of a file, or null if it cannot be read.</summary>
    public static string? Hash(string path)
    {
        try
        {
            using var stream = PriceFile.Open(path, path);
            return Convert.ToHexStringLower(SHA256.HashData(stream));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or PriceFileException)
        {
            return null;
        }
    }

    /// <summary>Returns the import that was stored under a key, unless one of its files has changed.</summary>
    public DataImport? Find(string key, InputFolders folders)
    {
        try
        {
            var entry = GetPath(key);
            var bytes = File.Exists(entry) ? File.ReadAllBytes(entry) : [];
            var length = bytes.Length - SHA256.HashSizeInBytes;
            if (length < 0 || !bytes.AsSpan(length).SequenceEqual(SHA256.HashData(bytes.AsSpan(0, length))))
            {
                return null;
            }

            File.SetLastWriteTimeUtc(entry, DateTime.UtcNow);
            using var reader = new BinaryReader(new MemoryStream(bytes));
            return Read(reader, folders);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Stores an import, unless its files are small or changed while they were read.</summary>
    /// <param name="key">Everything on which the import depends, apart from the content of its files.</param>
    /// <param name="import">The import.</param>
    /// <param name="hashes">The hash that each of its files had before it was read.</param>
    /// <param name="folders">The folders of the files.</param>
    public void Add(string key, DataImport import, IReadOnlyList<string?> hashes, InputFolders folders)
    {
        var paths = import.Files.Select(folders.Find).OfType<string>().ToList();
        try
        {
            if (paths.Sum(path => new FileInfo(path).Length) < MinInputBytes
                || hashes.Contains(null) || !paths.Select(Hash).SequenceEqual(hashes))
            {
                return;
            }

            using var content = new MemoryStream();
            using var writer = new BinaryWriter(content);
            Write(writer, import, hashes!);
            writer.Write(SHA256.HashData(content.GetBuffer().AsSpan(0, (int)content.Length)));

            // A reader that meets an unfinished entry finds the wrong checksum.
            File.WriteAllBytes(GetPath(key), content.GetBuffer().AsSpan(0, (int)content.Length));
            RemoveOldest();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentOutOfRangeException)
        {
            // The next command imports the files again. A file size limit causes the ArgumentOutOfRangeException.
        }
    }

    private static void Write(BinaryWriter writer, DataImport import, IReadOnlyList<string> hashes)
    {
        WriteList(writer, import.Files, writer.Write);
        WriteList(writer, hashes, writer.Write);
        WriteList(writer, import.Data.Origin, writer.Write);
        WriteList(writer, import.Warnings, warning =>
        {
            writer.Write(warning.File);
            writer.Write(warning.Line);
            writer.Write(warning.Column);
            writer.Write(warning.Code);
            writer.Write(warning.Message);
        });
        writer.Write(import.Data.Table.Bytes.Length);
        writer.Write(import.Data.Table.Bytes.Span);
    }

    private static DataImport? Read(BinaryReader reader, InputFolders folders)
    {
        var files = ReadList(reader, reader.ReadString);
        var hashes = ReadList(reader, reader.ReadString);
        var paths = files.Select(folders.Find).OfType<string>().ToList();
        if (!paths.Select(Hash).SequenceEqual(hashes))
        {
            return null;
        }

        foreach (var (name, path) in files.Zip(paths))
        {
            folders.Resolved?.Invoke(name, path);
        }

        var origin = ReadList(reader, reader.ReadString);
        var warnings = ReadList(reader, () => new Diagnostic(
            reader.ReadString(), reader.ReadInt32(), reader.ReadInt32(), reader.ReadString(), reader.ReadString()));
        var table = new Table(reader.ReadBytes(reader.ReadInt32()));
        return new DataImport(new ImportedData(table, origin), files, warnings);
    }

    private static void WriteList<T>(BinaryWriter writer, IReadOnlyList<T> items, Action<T> write)
    {
        writer.Write(items.Count);
        foreach (var item in items)
        {
            write(item);
        }
    }

    private static T[] ReadList<T>(BinaryReader reader, Func<T> read) =>
        [.. Enumerable.Range(0, reader.ReadInt32()).Select(_ => read())];

    private string GetPath(string key)
    {
        Guid[] code = [typeof(ImportCache).Module.ModuleVersionId, typeof(Kernel.Units.Usd).Module.ModuleVersionId];
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{code[0]} {code[1]} {key}"));
        return Path.Combine(folder, Convert.ToHexStringLower(hash));
    }

    private void RemoveOldest()
    {
        var entries = new DirectoryInfo(folder).GetFiles().Where(file => Table.IsHash(file.Name));
        var bytes = 0L;
        foreach (var entry in entries.OrderByDescending(file => file.LastWriteTimeUtc))
        {
            bytes += entry.Length;
            if (bytes > MaxBytes)
            {
                entry.Delete();
            }
        }
    }
}
