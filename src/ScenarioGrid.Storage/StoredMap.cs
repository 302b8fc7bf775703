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

    /// <summary>Computes and stores the map of the configuration that a completed run reports.</summary>
    /// <param name="folder">The run, which this process must be allowed to write.</param>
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
        var map = await StressMapper.ComputeAsync(outcome.Campaign, cell, result, runner).ConfigureAwait(false);
        if (map is not null)
        {
            GetFile(folder, outcome).Write(JsonSerializer.SerializeToUtf8Bytes(map, Format));
        }

        return map;
    }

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
