using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Hosting.Local;

/// <summary>The content of a record and its ETag.</summary>
internal sealed record StoredRecord(ReadOnlyMemory<byte> Content, string ETag);

/// <summary>A folder of records, each in a file that is replaced atomically. One process uses it at a time.</summary>
/// <remarks>A file is named after the SHA-256 hash of its key, so any key is safe on any file system. It starts with
/// the SHA-256 hash of the content, which detects damage and is also the ETag.</remarks>
internal sealed class RecordFolder(string folder)
{
    private const string Extension = ".bin";

    /// <summary>Returns a record, or null if it does not exist.</summary>
    /// <exception cref="GridException">STORE_LOST: the file is damaged.</exception>
    public StoredRecord? Read(string key) => File.Exists(GetPath(key)) ? ReadFile(GetPath(key)) : null;

    /// <exception cref="GridException">STORE_LOST: a file is damaged.</exception>
    public IEnumerable<StoredRecord> ReadAll() =>
        Directory.Exists(folder) ? Directory.GetFiles(folder, "*" + Extension).Select(ReadFile) : [];

    /// <summary>Writes a record to disk and returns its ETag.</summary>
    public string Write(string key, ReadOnlyMemory<byte> content)
    {
        var hash = SHA256.HashData(content.Span);
        Directory.CreateDirectory(folder);
        AtomicFile.Write(GetPath(key), file =>
        {
            file.Write(hash);
            file.Write(content.Span);
        });
        return Convert.ToHexStringLower(hash);
    }

    public void Delete(string key)
    {
        if (Directory.Exists(folder))
        {
            File.Delete(GetPath(key));
        }
    }

    private static StoredRecord ReadFile(string path)
    {
        var bytes = BoundedFile.ReadToLength(path);
        var content = bytes.AsMemory(Math.Min(bytes.Length, SHA256.HashSizeInBytes));
        var hash = SHA256.HashData(content.Span);
        return bytes.AsSpan().StartsWith(hash)
            ? new StoredRecord(content, Convert.ToHexStringLower(hash))
            : throw new GridException(
                GridErrorCode.StoreLost, $"{path} is damaged; restore the state folder from a backup");
    }

    private string GetPath(string key) =>
        Path.Combine(folder, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key))) + Extension);
}
