using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Runs;

/// <summary>The files of a record in one ZIP archive, which is how a cluster stores and sends them.</summary>
public sealed class RecordArchive
{
    /// <summary>The size of the largest file that is unpacked.</summary>
    private const int MaxFileBytes = 512 << 20;

    private const string IndexName = "record.json";

    private readonly byte[] _archive;

    private RecordArchive(byte[] archive, RecordIndex index)
    {
        _archive = archive;
        Index = index;
    }

    /// <summary>The origin and the checksums of the files.</summary>
    public RecordIndex Index { get; }

    /// <summary>Returns an archive with some files. Equal files give equal bytes.</summary>
    /// <param name="engine">The version that wrote them.</param>
    /// <param name="resultHash">The hash of the results that they describe, or null before there is one.</param>
    /// <param name="files">The files.</param>
    /// <param name="convert">Returns the form in which a file is stored, given its name and content, or is null.
    /// </param>
    public static byte[] Write(
        string engine, string? resultHash, IEnumerable<RecordFile> files, Func<string, byte[], byte[]>? convert = null)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create, leaveOpen: true))
        {
            var checksums = new Dictionary<string, string>();
            foreach (var file in files)
            {
                var content = file.ToBytes();
                checksums[file.Name] = RecordFile.ComputeChecksum(content);
                Add(zip, file.Name, convert?.Invoke(file.Name, content) ?? content);
            }

            var index = new RecordIndex(RunManifest.CurrentSchema, engine, resultHash, checksums);
            Add(zip, IndexName, JsonSerializer.SerializeToUtf8Bytes(index, ArchiveJson.Default.RecordIndex));
        }

        return bytes.ToArray();
    }

    /// <summary>Opens an archive. Returns null if it is damaged.</summary>
    public static RecordArchive? Open(byte[] archive)
    {
        try
        {
            var index = JsonSerializer.Deserialize(Unpack(archive, IndexName), ArchiveJson.Default.RecordIndex);
            return index is null ? null : new RecordArchive(archive, index);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns a file, or null if it is missing or does not have its checksum.</summary>
    public byte[]? Read(string file) =>
        Unpack(_archive, file) is { } content
            && RecordFile.ComputeChecksum(content) == Index.Files.GetValueOrDefault(file)
            ? content
            : null;

    /// <summary>Returns the archive with one file in another form. It is unchanged if it has no such file.</summary>
    public async Task<byte[]> ConvertAsync(string file, Func<byte[], Task<byte[]>> convert)
    {
        if (Unpack(_archive, file) is not { } content)
        {
            return _archive;
        }

        using var bytes = new MemoryStream();
        bytes.Write(_archive);
        var converted = await convert(content);
        await using (var zip = new ZipArchive(bytes, ZipArchiveMode.Update, leaveOpen: true))
        {
            zip.GetEntry(file)!.Delete();
            Add(zip, file, converted, CompressionLevel.Fastest);
        }

        return bytes.ToArray();
    }

    private static void Add(
        ZipArchive zip, string name, byte[] content, CompressionLevel level = CompressionLevel.Optimal)
    {
        var entry = zip.CreateEntry(name, level);
        entry.LastWriteTime = new DateTime(2000, 1, 1);
        using var to = entry.Open();
        to.Write(content);
    }

    private static byte[]? Unpack(byte[] archive, string name)
    {
        try
        {
            using var zip = new ZipArchive(new MemoryStream(archive));
            if (zip.GetEntry(name) is not { Length: <= MaxFileBytes } entry)
            {
                return null;
            }

            using var from = entry.Open();
            var content = new byte[entry.Length];
            from.ReadExactly(content);
            return content;
        }
        catch (Exception e) when (e is InvalidDataException or IOException or ArgumentOutOfRangeException)
        {
            return null;
        }
    }
}

/// <summary>The table of contents of a <see cref="RecordArchive"/>.</summary>
/// <param name="Schema">The <see cref="RunManifest.Schema"/> of the files.</param>
/// <param name="Engine">The version that wrote them.</param>
/// <param name="ResultHash">The hash of the results that they describe, or null before there is one.</param>
/// <param name="Files">The checksum of each file, by name.</param>
public sealed record RecordIndex(
    int Schema, string Engine, string? ResultHash, IReadOnlyDictionary<string, string> Files);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(RecordIndex))]
internal sealed partial class ArchiveJson : JsonSerializerContext;
