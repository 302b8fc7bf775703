using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Client.Local;

/// <summary>
/// The processes that <c>cluster up</c> started. The state is saved after each start, so that <c>cluster down</c> finds
/// every process.
/// </summary>
public sealed record ClusterState
{
    /// <summary>The version of the state file format. The silos of version 1 have no token and no certificate.
    /// </summary>
    public const int CurrentSchema = 2;

    /// <summary>The name of the file in the cluster's folder.</summary>
    public const string FileName = "cluster.json";

    public int Schema { get; init; } = CurrentSchema;

    /// <summary>The Orleans cluster id.</summary>
    public required string ClusterId { get; init; }

    public required LocalStore Store { get; init; }

    public IReadOnlyList<LocalSilo> Silos { get; init; } = [];

    /// <summary>The names and builds of the plug-ins with which the silos were started.</summary>
    public string? Plugins { get; init; }

    /// <summary>The connections file that was passed to the silos, or null.</summary>
    public string? ConnectionsFile { get; init; }

    /// <summary>The URLs of the running silos. Another user may have taken the port of one that has exited.</summary>
    [JsonIgnore]
    public IReadOnlyList<Uri> Urls => [.. Silos.Where(s => s.Process.IsAlive).Select(s => s.Http)];

    /// <summary>Reads the state from a folder. Returns null if there is no state file.</summary>
    /// <exception cref="ClusterConnectionException">The file is damaged or was written by a newer version.</exception>
    public static ClusterState? Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            var state = JsonSerializer.Deserialize(BoundedFile.ReadAllBytes(path), StateJson.Default.ClusterState)!;
            return state.Schema <= CurrentSchema
                ? state
                : throw new ClusterConnectionException(ConnectionFailure.InvalidAddress,
                    $"{path} was written by a newer version; use that version to stop the cluster");
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (JsonException)
        {
            throw new ClusterConnectionException(ConnectionFailure.InvalidAddress,
                $"{path} is damaged; stop the cluster's processes (the silos and the store), then delete it");
        }
    }

    /// <summary>Writes the state atomically.</summary>
    public void Save(string folder) => AtomicFile.Write(Path.Combine(folder, FileName),
        s => s.Write(JsonSerializer.SerializeToUtf8Bytes(this, StateJson.Default.ClusterState)));

    /// <summary>Deletes the state file and keeps the cluster's data.</summary>
    public static void Delete(string folder) => File.Delete(Path.Combine(folder, FileName));
}

/// <summary>The job store of a development cluster.</summary>
/// <param name="Process">Its process.</param>
/// <param name="Port">Its port on loopback.</param>
/// <param name="Program">The name of the program: redis-server or garnet.</param>
public sealed record LocalStore(ProcessStamp Process, int Port, string Program);

/// <summary>A silo of a development cluster.</summary>
/// <param name="Number">Its number, starting at 1.</param>
/// <param name="Process">Its process.</param>
/// <param name="SiloPort">Port for other silos.</param>
/// <param name="GatewayPort">Port for Orleans clients.</param>
/// <param name="Http">The URL of its HTTP API.</param>
/// <param name="Log">The path of its log file.</param>
public sealed record LocalSilo(int Number, ProcessStamp Process, int SiloPort, int GatewayPort, Uri Http, string Log);

[JsonSourceGenerationOptions(
    WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(ClusterState))]
internal sealed partial class StateJson : JsonSerializerContext;
