using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Storage;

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
    /// <param name="stressCase">The stress case, or null for the base case.</param>
    /// <exception cref="RunFolderException">The replay would take too long.</exception>
    public static PathSeries Run(RunFolder folder, long cell, string path, StressCase? stressCase)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var campaign = StoredDecision.GetCampaign(folder, cell);
        var storedValues = stressCase is null ? PathTable.ReadFirstObjective(folder, cell) : null;
        var paths = (int)Math.Min(campaign.Paths, MaxPathTicks / campaign.Ticks);
        if (paths < Math.Min(campaign.Paths, PathRecording.SimulatedPaths))
        {
            throw new RunFolderException("this would take too long for a page; "
                + $"for the base case, use: scenariogrid trace {folder.Id} --cell {cell} --path {path}");
        }

        var plan = new ScenarioPlan(campaign, folder.Manifest.BlockPaths) { TracedCase = stressCase };
        RankedPath Find(PathRank rank) => RankedPath.Find(plan, cell, rank, storedValues, paths);
        var choice = PathChoice.Select(campaign, cell, path, Find)
            ?? throw new ArgumentException($"there is no path '{path}'", nameof(path));
        return new PathSeries(PathRecording.Record(plan, cell, choice.Path), choice)
        {
            MeanLosses = stressCase is null ? GetMeanLosses(folder, cell) : null,
        };
    }

    private static IReadOnlyList<InstanceLoss>? GetMeanLosses(RunFolder folder, long cell)
    {
        var results = folder.IsLarge ? [] : StoredDecision.GetState(folder).Results;
        return results.FirstOrDefault(r => r.Cell == cell) is { Error: null } result
            ? InstanceLoss.Rank(new ScenarioPlan(folder.Campaign with { RareEvent = null }), result)
            : null;
    }
}
