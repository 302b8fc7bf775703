using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Bench.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>search</c> command, which compares an adaptive search with a full sweep by recommendation, hypervolume of the
/// frontier and number of path-steps.
/// </summary>
internal static class SearchCheck
{
    public static int Run(string runFolder)
    {
        using var folder = RunFolder.OpenAsync(runFolder, BuiltInComponents.Catalog).GetAwaiter().GetResult();
        var campaign = folder.Campaign;
        var known = folder.Read().ToDictionary(r => r.Cell);
        var all = known.Values.Sum(CountPaths);
        var rough = campaign.WithPaths(AdaptiveSearch.GetScreeningPaths(campaign));
        var steps = 0L;
        var fullRuns = 0;
        var found = new AdaptiveSearch(campaign, (cells, isRough, reason) =>
        {
            var results = isRough ? Compute(rough, cells) : [.. cells.Select(c => known[c])];
            steps += results.Sum(CountPaths);
            fullRuns += isRough ? 0 : cells.Count;
            Console.Error.WriteLine($"{reason}: {cells.Count} cells");
            return Task.FromResult<IReadOnlyList<CellResult>>(results);
        }).RunAsync().GetAwaiter().GetResult();

        var grid = Frontier.Recommend(campaign, folder.Grid, known.Values);
        var search = Frontier.Recommend(campaign, folder.Grid, found);
        var searchChoice = search.Recommendation?.Cell.Index;
        var gridChoice = grid.Recommendation?.Cell.Index;
        var coverage = Coverage(search, grid);
        var work = FormattableString.Invariant(
            $"the search ran {fullRuns} with all paths and used {steps / (double)all:0.0 %} of the path-steps");
        var quality = FormattableString.Invariant(
            $"it chose cell {searchChoice} (full sweep: {gridChoice}), {coverage:0.0 %} of the hypervolume");
        Console.WriteLine($"{campaign.Name}: {known.Count} cells; {work}; {quality}");
        return searchChoice == gridChoice ? 0 : 1;
    }

    private static CellResult[] Compute(Campaign campaign, IReadOnlyList<long> cells)
    {
        var plan = new ScenarioPlan(campaign, ScenarioPlan.DefaultBlockPaths);
        return [.. cells.Chunk(16).AsParallel().SelectMany(chunk => CellRunner.Run(plan, chunk))
            .OrderBy(r => r.Cell)];
    }

    /// <summary>Returns the number of paths simulated for a cell, summed over its base and stress cases.</summary>
    private static long CountPaths(CellResult result) => result.Error is not null ? 0
        : result.Estimates[0].Paths + result.StressCases.Where(w => w.Length > 0).Sum(w => (long)w.Max(e => e.Paths));

    /// <summary>
    /// Returns the hypervolume of the search's passing cells as a share of that of all passing cells. The reference
    /// point is the worst passing value of each objective.
    /// </summary>
    private static double Coverage(Frontier search, Frontier all)
    {
        Direction[] directions = [.. all.Objectives.Select(o => o.Direction)];
        double[][] Points(Frontier frontier) =>
            [.. frontier.Cells.Where(c => c.MeetsLimits).Select(c => c.Objectives.Select(m => m.Value).ToArray())];
        var points = Points(all);
        var searchPoints = Points(search);
        double[] worst = [.. directions.Select((d, o) =>
            d == Direction.Minimise ? points.Max(p => p[o]) : points.Min(p => p[o]))];

        // Scale the objectives to similar magnitudes to avoid losing precision.
        double[] Scaled(double[] point) => [.. point.Select((v, o) => worst[o] == 0 ? v : v / Math.Abs(worst[o]))];
        return Hypervolume.Compute([.. searchPoints.Select(Scaled)], Scaled(worst), directions)
            / Hypervolume.Compute([.. points.Select(Scaled)], Scaled(worst), directions);
    }
}
