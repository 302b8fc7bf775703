using System.Globalization;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>One row in a list of runs.</summary>
/// <param name="Id">The name of the run's folder.</param>
/// <param name="Campaign">The name of the campaign. It is empty if the folder cannot be read.</param>
/// <param name="State">
/// One of running, killed, interrupted, cancelled, completed and broken. A run is killed if its process ended without
/// recording an end, and broken if its folder cannot be read.
/// </param>
/// <param name="Cells">The number of cells in the campaign.</param>
/// <param name="Done">The number of cells with a result.</param>
/// <param name="Paths">The number of paths per cell.</param>
/// <param name="StartedUtc">The start time, in ISO 8601 format.</param>
/// <param name="Verdict">
/// The status and the recommendation as text, or the reason why the folder cannot be read.
/// </param>
public sealed record RunListItem(
    string Id, string Campaign, string State, long? Cells, long? Done, int? Paths, string StartedUtc, string Verdict)
{
    /// <summary>The verdict of the run.</summary>
    public RunStatus Status => Reason.GetStatus();

    /// <summary>The reason for the verdict.</summary>
    public StatusReason Reason { get; init; }

    /// <summary>The first sentence of the report, with labels instead of keys, or null.</summary>
    public string? Headline { get; init; }

    /// <summary>The estimated remaining time of a run in progress, at its average rate so far.</summary>
    public double? SecondsLeft { get; init; }

    /// <summary>The work that remains of the checks of a run in progress, or null.</summary>
    public Outlook? Outlook { get; init; }

    /// <summary>The phase of a run in progress, with its tasks on a cluster, or an empty string.</summary>
    public string Tasks { get; init; } = "";

    /// <summary>The user who submitted the run to a cluster. It is empty for a local run.</summary>
    public string Owner { get; init; } = "";

    /// <summary>The number of cells with disputed results.</summary>
    public long DisputedCells { get; init; }

    /// <summary>The version that computed the run if it is not that of this process, and otherwise null.</summary>
    public string? OtherVersion { get; init; }

    /// <summary>The <see cref="Verdict"/>, followed by the version that reached it if that is another one.</summary>
    public string VerdictAndVersion => OtherVersion is { } version && Verdict.Length > 0
        ? $"{Verdict} ({VerdictText.DescribeVersion(version)})"
        : Verdict;

    /// <summary>True if the run has results.</summary>
    public bool HasReport => Done > 0;

    /// <summary>Reads a run folder. A folder that cannot be read gives an item in the state "broken".</summary>
    public static RunListItem Read(string path, ComponentCatalog catalog, DateTime nowUtc)
    {
        var id = Path.GetFileName(path);
        try
        {
            var (record, state) = Open(path, catalog);
            var manifest = record.Manifest;
            var started = manifest.Attempts.Count > 0 ? manifest.Attempts[0].StartedUtc : "";
            var reason = record.Reason;
            var verdict = Describe(reason, manifest.IsFinished, manifest.DisputedCells);
            var hasReport = manifest.Files?.ContainsKey(RunLayout.Report) != false;
            var isDecided = reason.GetStatus() is RunStatus.Pass or RunStatus.Fail or RunStatus.NoLimits;
            StoredReport? report = null;
            if (hasReport && (isDecided || reason.IsConditional()))
            {
                report = StoredReport.TryRead(path);
                verdict = AddRecommendation(verdict, report, id);
            }

            var done = record.Count;
            return new RunListItem(id, manifest.Campaign, state, manifest.Cells, done, manifest.Paths, started, verdict)
            {
                Reason = reason,
                Headline = report?.Title,
                OtherVersion = RunCompatibility.HasSameCode(manifest.Engine, catalog) ? null : manifest.Engine,
                DisputedCells = manifest.DisputedCells,
                Tasks = state == "running" ? manifest.Phase ?? "" : "",
                Outlook = state == "running" ? manifest.Outlook : null,
                SecondsLeft = state == "running" ? EstimateSecondsLeft(manifest, done, nowUtc) : null,
            };
        }
        catch (Exception e) when (e is RunFolderException or IOException or UnauthorizedAccessException)
        {
            return new RunListItem(id, "", "broken", null, null, null, "", e.Message);
        }
    }

    /// <summary>Returns the status as lists show it. It is empty for an unfinished run, whose state is shown.</summary>
    public static string Describe(StatusReason reason, bool isFinished, long disputedCells) => reason switch
    {
        StatusReason.Disputed => $"{VerdictText.Label(reason)}: {VerdictText.DescribeDispute(disputedCells)}",
        StatusReason.Unfinished when !isFinished => "",
        _ => VerdictText.Label(reason),
    };

    /// <summary>Returns the seconds since a timestamp from a manifest, or null if the timestamp is invalid.</summary>
    public static double? GetAgeSeconds(string startedUtc, DateTime nowUtc) =>
        DateTime.TryParse(startedUtc, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal, out var at)
            ? Math.Max(0, (nowUtc - at).TotalSeconds) : null;

    /// <summary>
    /// Returns the record and the state. If the manifest records a run as running, only the lock shows whether its
    /// process is still alive.
    /// </summary>
    private static (FolderRecord Record, string State) Open(string path, ComponentCatalog catalog)
    {
        var record = FolderRecord.Open(path, catalog);
        if (record.Manifest.IsFinished || RunFolder.IsLocked(path))
        {
            return (record, record.Manifest.IsFinished ? "completed" : "running");
        }

        // A process records its end before it releases the lock, and may have done both since the first read.
        record = FolderRecord.Open(path, catalog);
        return (record, record.Manifest.State == "running" ? "killed" : record.Manifest.State);
    }

    private static double? EstimateSecondsLeft(RunManifest manifest, long done, DateTime nowUtc)
    {
        var attempt = manifest.Attempts[^1];
        var isSweeping = done > attempt.CellsKnown && done < manifest.Cells;
        return isSweeping && GetAgeSeconds(attempt.StartedUtc, nowUtc) is { } seconds
            ? (manifest.Cells - done) * seconds / (done - attempt.CellsKnown)
            : null;
    }

    /// <summary>Returns the status with the recommended settings, or the headline about a proposal.</summary>
    private static string AddRecommendation(string status, StoredReport? report, string id) => report switch
    {
        null => $"{status}; report.json is missing or damaged; write it with: scenariogrid report {id} --format json",
        { ChosenSettings: null } => status,
        { IsOfProposal: true, Title: { } title } => title,
        { Action: RecommendedAction.None } => $"{status}; nearest to passing: {report.ChosenSettings}",
        _ => $"{status}; recommended: {report.ChosenSettings}",
    };
}
