using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The metadata of a run, stored as <c>manifest.json</c> in its folder.</summary>
public sealed record RunManifest
{
    /// <summary>The version of the run folder layout that this program writes. It reads the earlier ones too.</summary>
    /// <remarks>
    /// It is also the version of the files that <see cref="Files"/> lists, apart from report.json, and of the results
    /// that a cluster records. A reader of version 3 would ignore a sample's replacements, and misname its cells.
    /// </remarks>
    public const int CurrentSchema = 4;

    public int Schema { get; init; } = CurrentSchema;

    public required string Run { get; init; }

    public required string Campaign { get; init; }

    /// <summary>The <see cref="RunVersion"/> that computes the run.</summary>
    public required string Engine { get; init; }

    /// <summary>The plug-ins whose kinds the campaign uses, or null if it uses none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<RunPlugin>? Plugins { get; init; }

    /// <summary>A hash of the names and order of the values in each result.</summary>
    public required string Layout { get; init; }

    public required ulong Seed { get; init; }

    public required int Paths { get; init; }

    public required long Cells { get; init; }

    /// <summary>The number of paths that are simulated together in one block.</summary>
    public required int BlockPaths { get; init; }

    /// <summary>SHA-256 of campaign.yaml.</summary>
    public required string InputHash { get; init; }

    /// <summary>The tables of input data that the campaign refers to, or null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<RunTable>? Tables { get; init; }

    public required string Machine { get; init; }

    /// <summary>Address of the cluster that has this run as a campaign; null for a local run or a search.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Cluster { get; init; }

    /// <summary>One of running, interrupted, cancelled (on a cluster) and completed.</summary>
    public required string State { get; init; }

    /// <summary>True if the run has completed. On a cluster, that includes the verification of its results.</summary>
    [JsonIgnore]
    public bool IsFinished => State == "completed";

    /// <summary>The verdict when the last attempt ended; null while an attempt is running.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunStatus? Status => Reason?.GetStatus();

    /// <summary>The reason for <see cref="Status"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StatusReason? Reason { get; init; }

    /// <summary>SHA-256 of the binary form of the results, or null until the run has completed.</summary>
    public string? ResultHash { get; init; }

    /// <summary>
    /// The number of cells for which the cluster's silos computed different results, still unresolved.
    /// </summary>
    [JsonPropertyName("disputedCells")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long DisputedCells { get; init; }

    /// <summary>Every attempt to compute the run, oldest first.</summary>
    public IReadOnlyList<RunAttempt> Attempts { get; init; } = [];

    /// <summary>The phase in progress, or null if no local attempt is running.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Phase { get; init; }

    /// <summary>The work that remains of the checks of a local attempt in progress, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Outlook? Outlook { get; init; }

    /// <summary>The work of each phase, summed over the attempts that have ended.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PhaseWork>? Phases { get; init; }

    /// <summary>The checksum of each file of the record, by name. It is null before schema 3, which has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Files { get; init; }

    /// <summary>Returns the recorded speed of the sweep. A runner needs it to divide its first batch.</summary>
    public WorkRate GetSweepRate()
    {
        var rate = new WorkRate();
        if (Phases?.FirstOrDefault(phase => phase.Name == WorkMeter.Sweep) is { PathTicks: > 0 } sweep)
        {
            rate.Add(sweep.CpuSeconds, sweep.PathTicks);
        }

        return rate;
    }

    /// <summary>Reads a manifest file.</summary>
    /// <exception cref="RunFolderException">The file is missing, is damaged or has a newer schema.</exception>
    public static RunManifest Read(string path) => ReadUnlessDamaged(path) ?? throw new RunFolderException(
        File.Exists(path)
            ? $"{path}: the manifest is truncated or damaged; start the campaign again into a new folder"
            : $"{Path.GetDirectoryName(path)} is not a run folder: it has no manifest.json");

    /// <summary>Refuses a record that a later release has written in a format that this one does not know.</summary>
    /// <param name="subject">The file or the campaign.</param>
    /// <param name="schema">The version of its format.</param>
    /// <param name="engine">The version that wrote it.</param>
    public static void CheckSchema(string subject, int schema, string engine)
    {
        if (schema > CurrentSchema)
        {
            throw new RunFolderException($"{subject}: schema {schema} is newer than this version reads "
                + $"({CurrentSchema}); use scenariogrid {engine.Split('+')[0]} or later");
        }
    }

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, ManifestJson.Default.RunManifest);

    /// <summary>Returns the manifest with the checksums of further or newer files.</summary>
    internal RunManifest WithFiles(IEnumerable<KeyValuePair<string, string>> checksums)
    {
        var all = checksums.UnionBy(Files ?? checksums, file => file.Key).ToDictionary();
        return this with { Files = new SortedDictionary<string, string>(all, StringComparer.Ordinal) };
    }

    /// <summary>Returns the manifest of a run whose record has only its columns.</summary>
    internal RunManifest WithoutReports() => this with
    {
        Schema = CurrentSchema, Files = Files?.Where(file => file.Key == RunLayout.Columns).ToDictionary() ?? [],
    };

    /// <summary>Writes the manifest into a run folder.</summary>
    internal void Write(string folder) =>
        AtomicFile.Write(Path.Combine(folder, RunLayout.Manifest), stream => stream.Write(ToBytes()));

    /// <summary>Reads a manifest file. Returns null if it is missing or damaged.</summary>
    /// <exception cref="RunFolderException">It has a newer schema.</exception>
    internal static RunManifest? ReadUnlessDamaged(string path)
    {
        try
        {
            using var text = JsonDocument.Parse(BoundedFile.ReadAllBytes(path));
            var root = text.RootElement;
            CheckSchema(path, root.GetProperty("schema").GetInt32(), root.FindText("engine") ?? "that wrote it");
            var manifest = text.Deserialize(ManifestJson.Default.RunManifest)!;
            return manifest with { Reason = manifest.Reason ?? StoredStatus.FindReason(root.FindText("status")) };
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException or FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Creates the manifest of a run that starts now. See <see cref="RunFolder.Create"/>.</summary>
    internal static RunManifest Create(
        string? id, Campaign campaign, int blockPaths, DateTime nowUtc, RunOrigin? origin) => new()
    {
        Run = id ?? "",
        Campaign = campaign.Name,
        Engine = origin?.Engine ?? RunVersion.Compute(campaign.Catalog),
        Plugins = RunCompatibility.GetPlugins(campaign, origin),
        Layout = ResultLayout.ComputeHash(campaign),
        Seed = campaign.Seed,
        Paths = campaign.Paths,
        Cells = new CellGrid(campaign.Sweep, campaign.Seed).Count,
        BlockPaths = blockPaths,
        InputHash = RunFolder.ComputeInputHash(Encoding.UTF8.GetBytes(campaign.Text)),
        Tables = RunTable.List(RunInputs.From(campaign), campaign),
        Machine = origin is null ? RunFolder.MachineText : $"cluster {origin.Cluster}",
        Cluster = origin?.Cluster,
        State = "running",
        Attempts = [RunAttempt.Start(nowUtc, 0)],
    };
}

/// <summary>One attempt to compute a run.</summary>
/// <param name="StartedUtc">The start time, in ISO 8601 format.</param>
/// <param name="Seconds">The duration, or null if the attempt is in progress or was killed.</param>
/// <param name="CellsKnown">The number of results that existed at the start.</param>
/// <param name="CellsComputed">The number of results that the attempt added.</param>
public sealed record RunAttempt(string StartedUtc, double? Seconds, long CellsKnown, long CellsComputed)
{
    /// <summary>Creates an attempt that starts now.</summary>
    public static RunAttempt Start(DateTime nowUtc, long cellsKnown) =>
        new(nowUtc.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture), null, cellsKnown, 0);
}

/// <summary>An error in a run folder. The message is one line that can be shown to the user.</summary>
public sealed class RunFolderException(string message) : Exception(message)
{
    /// <summary>True if the run is intact, but another version has computed it.</summary>
    public bool IsOfOtherVersion { get; init; }

    /// <summary>True if a new run cannot have its id, because something else has that name.</summary>
    public bool IsIdTaken { get; init; }
}

[JsonSourceGenerationOptions(
    WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(RunManifest))]
internal sealed partial class ManifestJson : JsonSerializerContext;
