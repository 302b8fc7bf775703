using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The replay of one path of a run for a page.</summary>
internal static class PathReplay
{
    /// <summary>Maximum product of paths and ticks that is simulated for a page. That takes a few seconds.</summary>
    private const double MaxPathTicks = 1e7;

    /// <summary>Replays an existing path of a run.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="path">See <see cref="PathChoice.Select"/>.</param>
    /// <param name="stressCase">The position of the stress case, or null for the base case.</param>
    /// <param name="namedCase">The position of the named case.</param>
    /// <param name="command">The command that replays it in a terminal.</param>
    /// <exception cref="RunFolderException">The replay would take too long, or the case is undefined.</exception>
    public static PathSeries Run(
        RunFolder folder, long cell, string path, int? stressCase, int namedCase, string command)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var campaign = StoredDecision.GetCampaign(folder, cell);
        var storedValues = stressCase is null ? PathTable.ReadBaseCase(folder, cell) : null;
        var paths = (int)Math.Min(campaign.Paths, MaxPathTicks / campaign.Ticks);
        if (paths < Math.Min(campaign.Paths, PathRecording.SimulatedPaths))
        {
            throw new RunFolderException($"this would take too long for a page; use: {command}");
        }

        var traced = stressCase is { } index ? TracedRun.GetStressCase(folder, cell, index) : null;
        var plan = new ScenarioPlan(campaign, folder.Manifest.BlockPaths) { TracedCase = traced }.InCase(namedCase);
        RankedPath Find(PathRank rank) => RankedPath.Find(plan, cell, rank, storedValues, paths);
        var choice = PathChoice.Select(campaign, cell, path, Find)
            ?? throw new ArgumentException($"there is no path '{path}'", nameof(path));
        return new PathSeries(PathRecording.Record(plan, cell, choice.Path), choice)
        {
            MeanLosses = stressCase is null ? GetMeanLosses(folder, cell, campaign.NamedCases[namedCase]) : null,
        };
    }

    private static InstanceLoss[]? GetMeanLosses(RunFolder folder, long cell, NamedCase shown) =>
        TracedRun.FindResult(folder, cell) is { } result
            ? [.. InstanceLoss.RankInAllCases(new(folder.Campaign), result).Where(loss => loss.Case == shown.Name)]
            : null;
}
