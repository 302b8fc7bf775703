using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Bench.Commands;

/// <summary>Holds a search against a run of the whole sweep: the same choice, how much of the frontier, at which share
/// of the path-steps.</summary>
internal static class SearchCheck
{
    public static int Run(string runFolder)
    {
        using var folder = RunFolder.Open(runFolder, BuiltInComponents.Catalog).GetAwaiter().GetResult();
        var campaign = folder.Campaign;
        var known = folder.Read().ToDictionary(r => r.Cell);
        var (all, rough) = (known.Values.Sum(Steps), Rough(campaign));
        var (steps, whole) = (0L, 0);
        var found = new BalanceSearch(campaign, (cells, isRough, why) =>
        {
            var results = isRough ? Compute(rough, cells) : [.. cells.Select(c => known[c])];
            steps += results.Sum(Steps);
            whole += isRough ? 0 : cells.Count;
            Console.Error.WriteLine($"{why}: {cells.Count} cells");
            return Task.FromResult<IReadOnlyList<CellResult>>(results);
        }).Run().GetAwaiter().GetResult();

        var (grid, some) = (Frontier.Choice(campaign, folder.Grid, known.Values),
            Frontier.Choice(campaign, folder.Grid, found));
        Console.WriteLine(FormattableString.Invariant(
            $"{campaign.Name}: {known.Count} cells; the search ran {whole} whole, {steps / (double)all:0.0 %} of the ")
            + FormattableString.Invariant($"path-steps; choice {some.Recommendation?.Cell.Index}, of all ")
            + FormattableString.Invariant($"{grid.Recommendation?.Cell.Index}; {Volume(some, grid):0.0 %} of the ")
            + "hypervolume");
        return some.Recommendation?.Cell.Index == grid.Recommendation?.Cell.Index ? 0 : 1;
    }

    private static Campaign Rough(Campaign campaign)
    {
        var problems = new Problems();
        var root = (SpecMap)SpecReader.Read(
            campaign.Name, System.Text.Encoding.UTF8.GetBytes(campaign.Text), problems)!;
        return CampaignOverrides.Read(campaign.Name, root,
            [FormattableString.Invariant($"paths={BalanceSearch.RoughPaths(campaign)}")], BuiltInComponents.Catalog,
            problems)!;
    }

    private static CellResult[] Compute(Campaign campaign, IReadOnlyList<long> cells)
    {
        var plan = new ScenarioPlan(campaign, ScenarioPlan.DefaultBlockPaths);
        return [.. cells.Chunk(16).AsParallel().SelectMany(chunk =>
        {
            var runner = new CellRunner(plan, ScenarioFactory.Instances(plan), chunk);
            while (!runner.IsDone)
            {
                runner.Advance(long.MaxValue / 2);
            }

            return runner.TakeResults();
        }).OrderBy(r => r.Cell)];
    }

    /// <summary>Paths that a cell was run on, over all its worlds.</summary>
    private static long Steps(CellResult result) => result.Error is not null ? 0
        : result.Estimates[0].Paths + result.Worlds.Where(w => w.Length > 0).Sum(w => (long)w.Max(e => e.Paths));

    /// <summary>What the passing cells of the search dominate, of what all passing cells do, up to the worst of
    /// them.</summary>
    private static double Volume(Frontier some, Frontier all)
    {
        Direction[] directions = [.. all.Objectives.Select(o => o.Direction)];
        double[][] Points(Frontier frontier) =>
            [.. frontier.Cells.Where(c => c.Passes).Select(c => c.Means.Select(m => m.Value).ToArray())];
        double[][] points = Points(all), own = Points(some);
        double[] worst = [.. directions.Select((d, o) =>
            d == Direction.Minimise ? points.Max(p => p[o]) : points.Min(p => p[o]))];

        // Scaled, so that no objective is lost in the digits of another.
        double[] Scaled(double[] point) => [.. point.Select((v, o) => worst[o] == 0 ? v : v / Math.Abs(worst[o]))];
        return Hypervolume.Of([.. own.Select(Scaled)], Scaled(worst), directions)
            / Hypervolume.Of([.. points.Select(Scaled)], Scaled(worst), directions);
    }
}
