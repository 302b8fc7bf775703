using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Records;

namespace ScenarioGrid.Runs;

/// <summary>One file of the record of a run, ready to be written.</summary>
/// <param name="Name">Its path within a run folder, from <see cref="RunLayout"/>.</param>
/// <param name="Write">Writes its content, and leaves the stream open.</param>
public sealed record RecordFile(string Name, Action<Stream> Write)
{
    /// <summary>Creates a file whose content is known.</summary>
    public static RecordFile From(string name, byte[] content) => new(name, to => to.Write(content));

    /// <summary>Creates <c>columns.json</c>.</summary>
    public static RecordFile From(RunColumns columns) =>
        new(RunLayout.Columns, to => JsonSerializer.Serialize(to, columns, RecordJson.Default.RunColumns));

    /// <summary>Creates <c>verdicts.json</c>.</summary>
    public static RecordFile From(CellOutcomes outcomes) =>
        new(RunLayout.Verdicts, to => JsonSerializer.Serialize(to, outcomes, RecordJson.Default.CellOutcomes));

    /// <summary>Computes the checksum that a manifest lists for a file: its SHA-256 in lower-case hexadecimal.
    /// </summary>
    public static string ComputeChecksum(ReadOnlySpan<byte> content) =>
        Convert.ToHexStringLower(SHA256.HashData(content));

    /// <summary>Returns the content.</summary>
    public byte[] ToBytes()
    {
        using var content = new MemoryStream();
        Write(content);
        return content.ToArray();
    }

    /// <summary>Writes the file into a run folder atomically, and returns its checksum.</summary>
    /// <param name="folder">The run folder.</param>
    /// <param name="write">One of the methods of <see cref="AtomicFile"/>.</param>
    /// <param name="guard">The guard of the file that is replaced.</param>
    internal string Save(string folder, Action<string, Action<Stream>, EditGuard> write, EditGuard guard)
    {
        var path = Path.Combine(folder, Name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var hash = SHA256.Create();
        write(path, to =>
        {
            using var hashed = new CryptoStream(to, hash, CryptoStreamMode.Write, leaveOpen: true);
            Write(hashed);
        }, guard);
        return Convert.ToHexStringLower(hash.Hash!);
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(RunColumns))]
[JsonSerializable(typeof(CellOutcomes))]
internal sealed partial class RecordJson : JsonSerializerContext;
