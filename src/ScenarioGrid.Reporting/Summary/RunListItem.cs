using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>A run as lists show it.</summary>
/// <param name="Id">Name of its folder.</param>
/// <param name="Campaign">Name of the campaign; nothing for a broken folder.</param>
/// <param name="State">running, killed, interrupted, cancelled, completed or broken.</param>
/// <param name="Cells">Cells of the campaign.</param>
/// <param name="Done">Cells with a result.</param>
/// <param name="Paths">Paths of a cell.</param>
/// <param name="StartedUtc">When it was begun, ISO 8601.</param>
/// <param name="Verdict">The status and the recommendation in words, or why the folder is broken.</param>
public sealed record RunListItem(
    string Id, string Campaign, string State, long? Cells, long? Done, int? Paths, string StartedUtc, string Verdict)
{
    /// <summary>The verdict of the run.</summary>
    public RunStatus Status { get; init; }

    /// <summary>Seconds until a running one has every cell, if it goes on as it did.</summary>
    public double? SecondsLeft { get; init; }

    /// <summary>Who submitted it to a cluster; nothing for a run of this machine.</summary>
    public string Owner { get; init; } = "";

    /// <summary>Cells of which silos have different results, and none has decided.</summary>
    public long Doubtful { get; init; }

    /// <summary>True where results are few enough for a report.</summary>
    public bool HasReport => Done > 0 && Cells <= RunFolder.KeptCellsMost;

    /// <summary>Reads a folder; one that cannot be read is a line too.</summary>
    public static async Task<RunListItem> ReadAsync(string path, ComponentCatalog catalog, DateTime nowUtc)
    {
        var id = Path.GetFileName(path);
        try
        {
            var manifest = RunManifest.Read(Path.Combine(path, "manifest.json"));
            var (state, done) = await StateOfAsync(path, manifest, catalog);
            var started = manifest.Attempts.Count > 0 ? manifest.Attempts[0].StartedUtc : "";
            var status = await GetStatusAsync(path, manifest, catalog);
            var verdict = Describe(status, manifest.IsFinished, manifest.Doubtful);
            if (status is RunStatus.Pass or RunStatus.Fail or RunStatus.NoLimits)
            {
                verdict += DescribeRecommendation(path, manifest);
            }

            return new RunListItem(id, manifest.Campaign, state, manifest.Cells, done, manifest.Paths, started, verdict)
            {
                Status = status,
                Doubtful = manifest.Doubtful,
                SecondsLeft = state == "running" ? Left(manifest, done, nowUtc) : null,
            };
        }
        catch (Exception e) when (e is RunFolderException or IOException or UnauthorizedAccessException)
        {
            return new RunListItem(id, "", "broken", null, null, null, "", e.Message);
        }
    }

    /// <summary>Returns the status as lists show it. It is empty for an unfinished run, whose state is shown.</summary>
    public static string Describe(RunStatus status, bool isFinished, long disputedCells) => status switch
    {
        RunStatus.Disputed => $"{VerdictText.Label(status)}: {VerdictText.DescribeDispute(disputedCells)}",
        RunStatus.Incomplete when !isFinished => "",
        _ => VerdictText.Label(status),
    };

    /// <summary>Seconds since a time of a manifest; null when it says none.</summary>
    public static double? Age(string startedUtc, DateTime nowUtc) =>
        DateTime.TryParse(startedUtc, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal, out var at)
            ? Math.Max(0, (nowUtc - at).TotalSeconds) : null;

    /// <summary>A run without an end is either computed right now or was killed; only the hold tells which.</summary>
    private static async Task<(string State, long Done)> StateOfAsync(
        string path, RunManifest manifest, ComponentCatalog catalog)
    {
        if (manifest.State == "completed")
        {
            return ("completed", manifest.Cells);
        }

        var isHeld = RunFolder.IsHeld(path);
        if (isHeld && manifest.Cells > RunFolder.KeptCellsMost)
        {
            return ("running", manifest.Attempts[^1].CellsKnown);
        }

        using var folder = await RunFolder.OpenAsync(path, catalog);
        return (isHeld ? "running" : manifest.State == "running" ? "killed" : manifest.State, folder.Count);
    }

    private static double? Left(RunManifest manifest, long done, DateTime nowUtc) =>
        manifest.Attempts[^1] is var last && done > last.CellsKnown && Age(last.StartedUtc, nowUtc) is { } seconds
            ? (manifest.Cells - done) * seconds / (done - last.CellsKnown) : null;

    private static async Task<RunStatus> GetStatusAsync(string path, RunManifest manifest, ComponentCatalog catalog)
    {
        if (manifest.Status is null && manifest.IsFinished)
        {
            // Earlier versions did not record the status.
            using var folder = await RunFolder.OpenAsync(path, catalog);
            return LargeRunSummary.Compute(folder).Assessment.Status;
        }

        return (manifest.Status ?? RunStatus.Incomplete).GivenProgress(manifest.IsFinished, manifest.Doubtful);
    }

    /// <summary>Returns "; recommended: " and the settings in the report, or an empty string if there are
    /// none.</summary>
    private static string DescribeRecommendation(string path, RunManifest manifest)
    {
        if (manifest.Cells > RunFolder.KeptCellsMost)
        {
            return "";
        }

        try
        {
            using var report = JsonDocument.Parse(BoundedFile.ReadToLength(Path.Combine(path, "report.json")));
            var recommendation = report.RootElement.GetProperty("recommendation");
            if (recommendation.ValueKind != JsonValueKind.Object)
            {
                return "";
            }

            var name = recommendation.GetProperty("passes").GetBoolean() ? "recommended" : "nearest to passing";
            return $"; {name}: {recommendation.GetProperty("settings").GetString()}";
        }
        catch (Exception e)
            when (e is IOException or JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return "; report.json is missing or damaged; write it with: scenariogrid report "
                + $"{Path.GetFileName(path)} --format json";
        }
    }
}
