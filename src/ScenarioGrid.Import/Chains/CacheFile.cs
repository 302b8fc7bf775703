using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Chains;

/// <summary>An append-only file of lines with checksums. A damaged or unfinished line is skipped.</summary>
internal sealed class CacheFile : IDisposable
{
    private const long MaxBytes = 1L << 30;
    private const int ChecksumLength = 16;

    private readonly FileStream? _file;

    /// <summary>Opens and locks the file for a key.</summary>
    /// <param name="folder">The folder, or null for a cache that keeps nothing.</param>
    /// <param name="key">A text that identifies the content.</param>
    /// <exception cref="ImportException">The file is in use or cannot be created.</exception>
    public CacheFile(string? folder, string key)
    {
        if (folder is null)
        {
            return;
        }

        var path = Path.Combine(folder, $"{ComputeChecksum(key)}.txt");
        try
        {
            Directory.CreateDirectory(folder);
            _file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ImportException(ImportFailure.InvalidInput, $"cannot open the cache ({e.Message}); wait for "
                + "another import of this contract to end, choose a folder with --cache, or add --no-cache");
        }

        if (_file.Length > MaxBytes)
        {
            Clear();
        }
    }

    /// <summary>Returns the words of each intact line.</summary>
    public List<string[]> Read()
    {
        var lines = new List<string[]>();
        if (_file is null)
        {
            return lines;
        }

        _file.Position = 0;
        using var reader = new StreamReader(_file, leaveOpen: true);
        while (reader.ReadLine() is { } line)
        {
            if (line.Split(' ', 2) is [var checksum, var text] && checksum == ComputeChecksum(text))
            {
                lines.Add(text.Split(' '));
            }
        }

        return lines;
    }

    /// <summary>Appends a line of words, which must not contain white space.</summary>
    public void Append(IEnumerable<string> words)
    {
        if (_file is null)
        {
            return;
        }

        // The leading line break separates this line from one that an interruption left unfinished.
        var text = string.Join(' ', words);
        _file.Seek(0, SeekOrigin.End);
        _file.Write(Encoding.UTF8.GetBytes($"\n{ComputeChecksum(text)} {text}"));
        _file.Flush();
    }

    public void Clear() => _file?.SetLength(0);

    public void Dispose() => _file?.Dispose();

    private static string ComputeChecksum(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..ChecksumLength];
}
