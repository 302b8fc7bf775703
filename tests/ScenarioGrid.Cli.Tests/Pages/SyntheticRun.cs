using System.Globalization;
using System.Text;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>A run with synthetic results, in which a higher fee improves one objective and worsens the other.</summary>
internal static class SyntheticRun
{
    /// <summary>Writes a run that sweeps two parameters and has a current configuration outside the sweep.</summary>
    /// <param name="root">Folder of runs.</param>
    /// <param name="id">Name of the run.</param>
    /// <param name="levels">Number of values of each swept parameter.</param>
    /// <param name="limit">Upper limit on the 95th percentile of the ETH price, in USD.</param>
    public static void Write(string root, string id, int levels, int limit)
    {
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read(
            id, Encoding.UTF8.GetBytes(Text(levels, limit)), BuiltInComponents.Catalog, problems);
        Assert.True(campaign is not null, string.Join('\n', problems.Sorted()));
        using var run = RunFolder.Create(root, id, campaign, ScenarioPlan.DefaultBlockPaths, DateTime.UtcNow);
        var results = Enumerable.Range(0, (int)run.Grid.Count).Select(c => CreateResult(campaign, run.Grid, c))
            .ToList();
        run.Add(results);

        // Real simulations after the sweep would refute these results.
        StoredDecision.Save(run, DecisionFormat.Write(DecisionEvidence.None, CellResult.Hash(results)));
        run.End("completed", 1);
    }

    private static CellResult CreateResult(Campaign campaign, CellGrid grid, long cell)
    {
        var settings = grid.Settings(cell);
        var fee = settings[0] * 1e4;
        var depth = settings[1] / 1e6;
        Estimate[] estimates = [.. campaign.Measures.SelectMany(m => campaign.Statistics.Select(
            _ => CreateEstimate(m.Name == "eth.price" ? 10 + fee : 1e6 * (fee + Math.Sqrt(depth)), 1)))];
        return new CellResult(cell, estimates, null)
        {
            StressCases = [.. campaign.StressCases.All.Select(_ => campaign.CriterionStatistics().Select(j =>
                CreateEstimate(estimates[j.Measure * campaign.Statistics.Count + j.Statistic].Value, 1.2)).ToArray())],
        };
    }

    private static Estimate CreateEstimate(double value, double factor) =>
        new(factor * value, factor * value * 0.99, factor * value * 1.01, factor * value * 0.005, 64);

    private static string Text(int levels, int limit) => string.Create(CultureInfo.InvariantCulture, $$"""
        version: 1
        campaign: made-up
        seed: 7
        paths: 64
        scenario:
          horizon: 1m
          tick: 1m
          instances:
            eth: {kind: merton-jump-market, spot: 2000 USD}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: ethereum, market: eth}
        sweep:
          pool.fee: {from: 1 bps, to: 100 bps, steps: {{levels}}}
          pool.liquidity: {from: 1M USD, to: 100M USD, steps: {{levels}}}
        uncertainties:
          eth.spot: [3000 USD]
        current: {pool.fee: 30.5 bps, pool.liquidity: 40M USD}
        objectives:
          robustness: minimise eth.price.mean
          efficiency: maximise pool.volume.mean
        limits:
          - eth.price.p95 < {{limit}} USD

        """);
}
