using System.Security.Cryptography;
using System.Text.Json;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>A snapshot with the tables that it refers to.</summary>
public sealed record PreparedSnapshot(SnapshotContent Content, TableSet Tables)
{
    /// <summary>The slots that its file sets, which a snapshot does not store.</summary>
    public IReadOnlyList<string> OmittedSlots { get; init; } = [];
}

/// <summary>The choices for reading a snapshot from files.</summary>
public sealed record SnapshotFileOptions
{
    /// <summary>The name of the instance in the file, or null if there is only one.</summary>
    public string? Instance { get; init; }

    /// <summary>The time that the data describes. An import has the time of its block, and takes no other.</summary>
    public DateTimeOffset? DataTime { get; init; }

    /// <summary>Settings in the syntax of <c>--set</c>, such as <c>lending.positions.rows=256</c>.</summary>
    public IReadOnlyList<string> Overrides { get; init; } = [];
}

/// <summary>The reader of snapshots from the folder of an import or from a YAML file.</summary>
public static class SnapshotFiles
{
    private const string InstancesFile = "instances.yaml";
    private const string ProvenanceFile = "provenance.json";

    /// <summary>Returns whether a path is an import's folder or its file of instances, and so has a block.</summary>
    public static bool IsImport(string path) =>
        GetFile(path) is var file && Path.GetFileName(file) == InstancesFile && File.Exists(GetProvenanceFile(file));

    /// <summary>Reads one instance and encodes its input files.</summary>
    /// <param name="path">The folder of an import, or a YAML file with one or more instances.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="options">The instance and the time of the data.</param>
    /// <exception cref="CampaignException">A file is invalid, or the time of the data is unknown.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static PreparedSnapshot Read(string path, ComponentCatalog catalog, SnapshotFileOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var file = GetFile(path);
        var instance = InstanceFile.Read(file, options.Instance, catalog, options.Overrides);
        var provenance = IsImport(path) ? ReadProvenance(GetProvenanceFile(file)) : null;
        if (provenance is not null && options.DataTime is not null)
        {
            throw Invalid(file, "the data of an import has the time of its block; remove --time");
        }

        var time = provenance?.BlockTime ?? options.DataTime
            ?? throw Invalid(file, "the time of the data is unknown; give it with --time");
        var block = provenance is null
            ? null
            : new SnapshotBlock(provenance.ChainId, provenance.BlockNumber, provenance.BlockHash!);
        string[] warnings = [.. instance.Warnings, .. FindEdits(file, provenance)];
        var imported = provenance?.Instances?.FirstOrDefault(item => item.Name == (options.Instance ?? item.Name));
        var content = new SnapshotContent(instance.Definition, time, block, instance.Description, warnings)
        {
            Asset = imported?.Asset,
            QuoteAsset = imported?.QuoteAsset,
            Addresses = imported?.Addresses,
            Venues = instance.Venues.Count > 0 ? [.. instance.Venues] : null,
        };
        return new PreparedSnapshot(content, instance.Tables) { OmittedSlots = instance.OmittedSlots };
    }

    /// <summary>Returns the names of the instances of an import.</summary>
    /// <exception cref="CampaignException">Its provenance is invalid.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static IReadOnlyList<string> ListImported(string path) =>
        [.. (ReadProvenance(GetProvenanceFile(GetFile(path))).Instances ?? []).Select(instance => instance.Name)];

    private static string GetFile(string path) => Directory.Exists(path) ? Path.Combine(path, InstancesFile) : path;

    private static string GetProvenanceFile(string file) =>
        Path.Combine(Path.GetDirectoryName(file) ?? "", ProvenanceFile);

    private static Provenance ReadProvenance(string path)
    {
        const string Problem = "the file does not name a block and its time; repeat the import";
        try
        {
            var provenance = JsonSerializer.Deserialize<Provenance>(
                BoundedFile.ReadAllBytes(path), JsonSerializerOptions.Web);
            var isComplete = provenance is { BlockHash: not null, BlockTime: not null }
                && Array.TrueForAll(provenance.Instances ?? [], instance => instance is { Name: not null });
            return isComplete ? provenance! : throw Invalid(path, Problem);
        }
        catch (JsonException)
        {
            throw Invalid(path, Problem);
        }
    }

    /// <summary>Returns a warning for each imported file that no longer has the content of the block.</summary>
    private static IEnumerable<string> FindEdits(string file, Provenance? provenance)
    {
        foreach (var (name, hash) in provenance?.Sha256 ?? [])
        {
            var path = Path.Combine(Path.GetDirectoryName(file) ?? "", Path.GetFileName(name));
            if (new FileInfo(path) is { Exists: true, Length: > 0 } && ComputeHash(path) != hash)
            {
                yield return $"{Path.GetFileName(name)} was edited after the import, so it may differ from the chain.";
            }
        }
    }

    private static string ComputeHash(string path)
    {
        using var stream = BoundedFile.OpenShared(path);
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }

    private static CampaignException Invalid(string file, string message)
    {
        var problems = new DiagnosticBag();
        problems.Add(file, 1, 1, "SNAPSHOT", message);
        return new CampaignException(problems);
    }

    private sealed record Provenance(
        long ChainId, long BlockNumber, string? BlockHash, DateTimeOffset? BlockTime,
        Dictionary<string, string>? Sha256, ImportedAssets[]? Instances);

    private sealed record ImportedAssets(
        string Name, string? Asset, string? QuoteAsset, Dictionary<string, string>? Addresses);
}
