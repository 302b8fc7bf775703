using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Convergence;

namespace ScenarioGrid.Storage;

/// <summary>The stored check of a run's time step. It lets a run be shown without simulating.</summary>
public static class TimeStepResults
{
    /// <summary>
    /// Returns the check of a run. A check that is missing or damaged, or belongs to other results, is made again. It
    /// is stored if this process may write the run.
    /// </summary>
    /// <param name="folder">The run.</param>
    /// <param name="resultHash">The hash of the run's results.</param>
    /// <param name="options">The number of workers and the cancellation token, or null for the defaults.</param>
    /// <returns>The check, or null if results are missing or the run has nothing to judge.</returns>
    public static TimeStepCheck? GetOrCompute(RunFolder folder, string resultHash, ParallelOptions? options = null)
    {
        if (folder.Count < folder.Grid.Count)
        {
            return null;
        }

        if (Read(folder, resultHash) is { } stored)
        {
            return stored;
        }

        options ??= new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        var check = TimeStepChecker.Check(folder.Campaign, folder.Grid, folder.Read(), options);
        if (check is not null && folder.HasLock)
        {
            var bytes = JsonSerializer.SerializeToUtf8Bytes(check, TimeStepJson.Default.TimeStepCheck);
            GetFile(folder, resultHash).Write(bytes);
        }

        return check;
    }

    /// <summary>Reads the check of the results with the given hash. Returns null if it is missing or damaged.</summary>
    internal static TimeStepCheck? Read(RunFolder folder, string resultHash) =>
        GetFile(folder, resultHash).Read() is { } bytes
            ? JsonSerializer.Deserialize(bytes, TimeStepJson.Default.TimeStepCheck)
            : null;

    private static ChecksummedFile GetFile(RunFolder folder, string resultHash) =>
        new(folder, "time-step.bin", folder.Manifest.InputHash + resultHash);
}

[JsonSourceGenerationOptions(NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals)]
[JsonSerializable(typeof(TimeStepCheck))]
internal sealed partial class TimeStepJson : JsonSerializerContext;
