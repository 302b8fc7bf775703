using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The stress map of a run. It is computed after the verdict, and stored apart from the evidence.</summary>
public static class StoredMap
{
    private const string FileName = "map.bin";

    private static readonly JsonSerializerOptions Format = new()
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals, IgnoreReadOnlyProperties = true,
    };

    /// <summary>Computes the map of the configuration that a completed run reports.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="outcome">Its outcome.</param>
    /// <param name="options">The number of workers and the cancellation token.</param>
    /// <returns>The map, or null if the run can have none.</returns>
    public static async Task<StressMap?> ComputeAsync(RunFolder folder, RunOutcome outcome, ParallelOptions options)
    {
        if (outcome.Assessment.Status is RunStatus.Incomplete or RunStatus.Disputed
            || outcome.Frontier.FindReported(outcome.Campaign.Current) is not { } cell)
        {
            return null;
        }

        var result = outcome.Results.First(other => other.Cell == cell.Index);
        var runner = new LocalCaseRunner(folder.Campaign, options);
        return await StressMapper.ComputeAsync(outcome.Campaign, cell, result, runner).ConfigureAwait(false);
    }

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
