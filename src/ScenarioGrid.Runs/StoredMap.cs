using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.StressMaps;

namespace ScenarioGrid.Runs;

/// <summary>The stress map of a run. It is computed after the verdict, and stored apart from the evidence.</summary>
public static class StoredMap
{
    private const string FileName = "map.bin";

    private static readonly JsonSerializerOptions Format = new()
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals, IgnoreReadOnlyProperties = true,
    };

    /// <summary>Stores the map of an outcome in a run that this process may write.</summary>
    public static void Save(RunFolder folder, RunOutcome outcome) =>
        GetFile(folder, outcome).Write(JsonSerializer.SerializeToUtf8Bytes(outcome.Map, Format));

    /// <summary>Reads the map. Returns null if it is missing or damaged, or belongs to another outcome.</summary>
    internal static StressMap? Read(RunFolder folder, RunOutcome outcome) =>
        GetFile(folder, outcome).Read() is { } json ? JsonSerializer.Deserialize<StressMap>(json, Format) : null;

    private static ChecksummedFile GetFile(RunFolder folder, RunOutcome outcome)
    {
        var cell = outcome.Frontier.FindReported(outcome.Campaign.Current)?.Index;
        var source = FormattableString.Invariant($"{folder.Manifest.InputHash} {outcome.Provenance.ResultHash} {cell}");
        return new ChecksummedFile(folder, FileName, source);
    }
}
