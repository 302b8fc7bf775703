using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.StressMaps;

namespace ScenarioGrid.Runs;

/// <summary>The stress map of a run. It is computed after the decision, and stored apart from the evidence.</summary>
public static class StoredMap
{
    private static readonly JsonSerializerOptions Format = new()
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals, IgnoreReadOnlyProperties = true,
    };

    /// <summary>Returns the form in which a map is stored and sent. Equal maps have equal bytes.</summary>
    /// <param name="map">The map, or null if the run can have none.</param>
    /// <param name="resultHash">The hash of the sweep's results, which the checksum covers too.</param>
    public static byte[] Write(StressMap? map, string resultHash) =>
        Checksum.Prepend(JsonSerializer.SerializeToUtf8Bytes(map, Format), resultHash);

    /// <summary>Reads the output of <see cref="Write"/>. Returns null if it is damaged or has no map.</summary>
    public static StressMap? Read(byte[] map, string resultHash) =>
        Checksum.Verify(map, resultHash) is { } json ? Parse(json) : null;

    /// <summary>Keeps the output of <see cref="Write"/>, and stores it unless the run is only in memory.</summary>
    public static void Save(RunFolder folder, byte[] map)
    {
        folder.MapBytes = map;
        if (!folder.IsInMemory)
        {
            GetFile(folder).Write(map);
        }
    }

    /// <summary>Returns true if a completed run has its map, or was found to have none.</summary>
    public static bool IsSettled(RunFolder folder) => ReadJson(folder, folder.Manifest.ResultHash ?? "") is not null;

    /// <summary>Reads the map. Returns null if it is missing or damaged, or belongs to another outcome.</summary>
    internal static StressMap? Read(RunFolder folder, RunOutcome outcome)
    {
        var map = ReadJson(folder, outcome.Provenance.ResultHash) is { } json ? Parse(json) : null;
        var reported = outcome.Frontier.FindReported(outcome.Campaign.Current);
        return reported is not null && map?.Settings.SequenceEqual(reported.Settings) == true ? map : null;
    }

    private static StressMap? Parse(byte[] json) => JsonSerializer.Deserialize<StressMap>(json, Format);

    private static byte[]? ReadJson(RunFolder folder, string resultHash) =>
        Checksum.Verify(folder.MapBytes ?? GetFile(folder).Read() ?? [], resultHash);

    private static ChecksummedFile GetFile(RunFolder folder) => new(folder, RunLayout.Map, folder.Manifest.InputHash);
}
