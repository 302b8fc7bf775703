using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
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
    /// <exception cref="RunFolderException">The replay would take too long, or the case is undefined.</exception>
    public static PathSeries Run(RunFolder folder, long cell, string path, int? stressCase, int namedCase)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var campaign = StoredDecision.GetCampaign(folder, cell);
        var storedValues = stressCase is null ? PathTable.ReadBaseCase(folder, cell) : null;
        var paths = (int)Math.Min(campaign.Paths, MaxPathTicks / campaign.Ticks);
        if (paths < Math.Min(campaign.Paths, PathRecording.SimulatedPaths))
        {
            throw new RunFolderException("this would take too long for a page; "
                + $"for the scenario, use: scenariogrid trace {folder.Id} --cell {cell} --path {path}");
        }

        var traced = stressCase is { } index ? GetStressCase(folder, cell, index) : null;
        var plan = new ScenarioPlan(campaign, folder.Manifest.BlockPaths) { TracedCase = traced }.InCase(namedCase);
        RankedPath Find(PathRank rank) => RankedPath.Find(plan, cell, rank, storedValues, paths);
        var choice = PathChoice.Select(campaign, cell, path, Find)
            ?? throw new ArgumentException($"there is no path '{path}'", nameof(path));
        return new PathSeries(PathRecording.Record(plan, cell, choice.Path), choice)
        {
            MeanLosses = stressCase is null ? GetMeanLosses(folder, cell) : null,
        };
    }

    /// <summary>Returns a stress case with its values. Those of the combined case follow from the results.</summary>
    private static StressCase GetStressCase(RunFolder folder, long cell, int index)
    {
        var campaign = folder.Campaign;
        var stressCase = campaign.StressCases.All[index];
        if (stressCase.Settings is not null)
        {
            return stressCase;
        }

        if (FindResult(folder, cell) is not { } result || result.StressCases.ElementAtOrDefault(index) is null or [])
        {
            throw new RunFolderException(
                $"the combined case was not evaluated in configuration {cell}, or that is not on the shortlist");
        }

        var settings = StressCaseSettings.Get(campaign, index, result.GetBaseCriteria(campaign), result.StressCases);
        return stressCase with { Settings = settings };
    }

    private static IReadOnlyList<InstanceLoss>? GetMeanLosses(RunFolder folder, long cell) =>
        FindResult(folder, cell) is { } result
            ? InstanceLoss.Rank(new ScenarioPlan(folder.Campaign), result)
            : null;

    private static CellResult? FindResult(RunFolder folder, long cell)
    {
        var result = StoredDecision.GetState(folder).Results.FirstOrDefault(r => r.Cell == cell) ?? folder.Find(cell);
        return result?.Error is null ? result : null;
    }
}
