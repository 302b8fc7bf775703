using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Bench.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Tests.Analysis.Search;

/// <summary>Tests of the adaptive search against exhaustive evaluation, with formulas instead of simulations.</summary>
[Trait("Run", "Nightly")]
public class AdaptiveSearchTests
{
    private static readonly Campaign Campaign = TestCampaigns.Parse("""
        version: 1
        campaign: search
        paths: 128
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            ethereum: {kind: proof-of-stake-chain}
            bridge: {kind: multisig-bridge, chain: ethereum, signers: 19, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
        sweep:
          bridge.threshold: {from: 7, to: 16, steps: 10}
          bridge.dailyLimit: {from: 5M USD, to: 50M USD, steps: 10, scale: log}
          bridge.keyRotation: {from: 0.5 /yr, to: 12 /yr, steps: 10, scale: log}
          bridge.confirmations: {from: 1 blocks, to: 91 blocks, steps: 10}
        uncertainties: {}
        objectives:
          robustness: minimise bridge.stolen.mean
          scalability: minimise bridge.delay.p95
          efficiency: minimise bridge.runningCost.mean
        limits:
          - bridge.stolen.mean < 200k USD
          - bridge.delay.p95 < 3h
        """);

    private static readonly CellGrid Grid = new(Campaign.Sweep, Campaign.Seed);

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_search_finds_the_recommendation_and_frontier_of_the_full_grid()
    {
        var screened = 0;
        var full = 0;
        var found = await new AdaptiveSearch(Campaign, (cells, isScreening, _) =>
        {
            Assert.Equal(cells.Order().Distinct(), cells);
            screened += isScreening ? cells.Count : 0;
            full += isScreening ? 0 : cells.Count;
            return Task.FromResult<IReadOnlyList<CellResult>>([.. cells.Select(Result)]);
        }).RunAsync();

        CellResult[] all = [.. Enumerable.Range(0, (int)Grid.Count).Select(c => Result(c))];
        Assert.Equal(Choice(all), Choice(found));
        Assert.InRange(Volume(found) / Volume(all), 0.95, 1);

        // A screening run costs an eighth of a full run. The search may cost a tenth of running the whole grid.
        Assert.InRange(screened / 8.0 + full, 1, 0.1 * Grid.Count);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, 1.0)]
    [InlineData(9099, null)]
    public async Task The_search_evaluates_a_failing_current_configuration_and_finds_the_change_of_the_full_grid(
        long currentCell, double? worthOfCost)
    {
        var cost = Campaign.Objectives[2] with { Worth = worthOfCost };
        var campaign = Campaign with { Current = currentCell, Objectives = [.. Campaign.Objectives.Take(2), cost] };

        var found = await new AdaptiveSearch(campaign, (cells, _, _) =>
            Task.FromResult<IReadOnlyList<CellResult>>([.. cells.Select(Result)])).RunAsync();

        var current = Assert.Single(found, result => result.Cell == campaign.Current);
        Assert.Equal(Verdict.Fail, Frontier.EvaluateCell(campaign, Grid, current).Verdict);
        var all = Enumerable.Range(0, (int)Grid.Count).Select(cell => Result(cell));
        Assert.Equal(
            Frontier.Recommend(campaign, Grid, all).Recommendation!.Cell.Index,
            Frontier.Recommend(campaign, Grid, found).Recommendation!.Cell.Index);
    }

    /// <summary>
    /// A budget of 1M USD is divided between three risks, whose expected losses fall exponentially with the spending.
    /// The swept parameters stand for the three amounts. The exact optimum, computed independently, is 703,857, 296,143
    /// and 0 USD.
    /// </summary>
    [Fact]
    public async Task The_best_budget_split_equalises_the_marginal_savings()
    {
        var campaign = TestCampaigns.Parse("""
            version: 1
            campaign: split
            paths: 128
            scenario: {horizon: 1d, tick: 1h, instances: {bridge: {kind: multisig-bridge, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}}}
            sweep:
              bridge.tvl: {from: 0 USD, to: 1M USD, steps: 21}
              bridge.dailyLimit: {from: 0 USD, to: 1M USD, steps: 21}
              bridge.bucketCapacity: {from: 0 USD, to: 1M USD, steps: 21}
            uncertainties: {}
            objectives: {cost: minimise bridge.stolen.mean}
            limits: [bridge.runningCost.mean <= 1M USD]
            """);
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var found = await new AdaptiveSearch(campaign, (cells, _, _) =>
            Task.FromResult<IReadOnlyList<CellResult>>([.. cells.Select(cell =>
            {
                var spending = grid.Settings(cell);
                var loss = 5e6 * Math.Exp(-2e-6 * spending[0])
                    + 2e6 * Math.Exp(-4e-6 * spending[1])
                    + 1e5 * Math.Exp(-1e-6 * spending[2]);
                return Result(campaign, cell, loss, Math.Round(spending.Sum()));
            })])).RunAsync();

        Assert.Equal([700_000, 300_000, 0],
            Frontier.Compute(campaign, grid, found).Recommendation!.Cell.Settings.Select(s => Math.Round(s)));
    }

    /// <summary>
    /// The swept parameters stand for a challenge window and a stake. A third of the stake must cover 750M USD. The
    /// optimum, computed independently, is a window of 7,871 blocks and a stake of 2.25 billion USD.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task The_best_window_balances_marginal_cost_and_marginal_saving()
    {
        const string Sweep = """
              bridge.confirmations: {from: 7000 blocks, to: 8999 blocks, steps: 2000}
              bridge.tvl: {from: 2000M USD, to: 2500M USD, steps: 11}
            """;
        var (settings, _) = await Search(Sweep, "bridge.stolen.mean >= 750M USD", s => Evaluate(s[0], s[1]));

        Assert.Equal((7871, 2.25e9), (settings[0], Math.Round(settings[1])));

        // The bridge holds 1 billion USD. Fraud is attempted 0.05 times a year and escapes each 12 s block with
        // probability 0.999. Delayed funds cost 5 % a year, and the stake costs 3 %.
        static double[] Evaluate(double blocks, double stake)
        {
            var fraudLoss = 0.05 * 1e9 * Math.Exp(blocks * Math.Log(0.999));
            var delayCost = 0.05 * 1e9 * blocks * 12 / 31_557_600;
            return [fraudLoss + delayCost + 0.03 * stake, stake / 3];
        }
    }

    // The shortest window for which fraud succeeds at most once in a million years. Fraud is attempted 0.05 times a
    // year and escapes each block with probability 0.999.
    [Fact]
    public async Task The_cheapest_passing_configuration_lies_at_the_limit()
    {
        var (settings, cells) = await Search(
            "  bridge.confirmations: {from: 10001 blocks, to: 12000 blocks, steps: 2000}",
            "bridge.stolen.mean <= 1 USD", s => [s[0], 1e6 * 0.05 * Math.Exp(s[0] * Math.Log(0.999))]);

        Assert.Equal(10_815, settings[0]);
        Assert.InRange(cells, 1, 600);
    }

    /// <summary>
    /// The losses from fraud, stolen keys and bribed validators are traded off against delay and total cost. Of 27
    /// configurations, only those with a low signature threshold and a long window are dominated.
    /// </summary>
    // The expected values were computed independently.
    [Fact]
    public async Task The_window_threshold_and_stake_are_optimised_jointly()
    {
        const string Sweep = """
              bridge.confirmations: [7200 blocks, 14400 blocks, 50400 blocks]
              bridge.threshold: [7, 13, 16]
              bridge.tvl: [2000M USD, 5000M USD, 10000M USD]
            """;
        var (settings, _) = await Search(Sweep, "bridge.stolen.mean <= 2.1M USD, bridge.delay.p95 <= 100h",
            s => Evaluate(s) is var (loss, hours, cost) ? [cost, loss, hours * 3600] : []);
        var all = from blocks in (double[])[7200, 14_400, 50_400]
                  from keys in (double[])[7, 13, 16]
                  from stake in (double[])[2e9, 5e9, 10e9]
                  let result = Evaluate([blocks, keys, stake])
                  select new[] { result.Loss, result.Hours, result.Cost };

        Assert.Equal([7200, 13, 5e9], settings);
        var best = Evaluate(settings);
        Assert.Equal(
            (2_019_440.42275, 24, 150_214_964.954), (Math.Round(best.Loss, 5), best.Hours, Math.Round(best.Cost, 3)));
        Assert.Equal(21, Dominance.FindNonDominated([.. all], keepDuplicates: true).Count(on => on));

        // The settings are the window in blocks of 12 s, the number of signatures required out of 19, and the stake.
        // The cost is that of the stake, of delayed funds, and of the hours in which too few signers are online.
        static (double Loss, double Hours, double Cost) Evaluate(double[] s)
        {
            var fraudLoss = 0.05 * 1e9 * Math.Pow(0.999, s[0]);
            var keyLoss = 5e7 * (1 - Math.Exp(-1 / BirthDeath.MeanFirstPassageTime(19, (int)s[1], 0.1, 1)));
            var briberyLoss = 6e8 * 0.2 / (1 + Math.Pow(s[2] / 3 / 6e8, 4));
            var cost = 0.03 * s[2] + 0.05 * 1e9 * s[0] * 12 / 31_536_000
                + 20_000 * 8760 * BinomialTail.AtMost(19, (int)s[1] - 1, 0.92);
            return (fraudLoss + keyLoss + briberyLoss, s[0] / 300, cost);
        }
    }

    /// <summary>Searches a campaign in which a formula replaces the simulation.</summary>
    /// <returns>
    /// The cheapest passing settings and the number of cells run. The recommendation may be a slightly more expensive
    /// cell with more passing neighbours.
    /// </returns>
    private static async Task<(double[] Settings, int Cells)> Search(
        string sweep, string limits, Func<double[], double[]> formula)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: formula
            paths: 128
            scenario:
              horizon: 1d
              tick: 1h
              instances:
                ethereum: {kind: proof-of-stake-chain}
                bridge: {kind: multisig-bridge, chain: ethereum, limit: both,
                  dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            uncertainties: {}
            limits: [{{limits}}]
            objectives: {cost: minimise bridge.runningCost.mean}
            sweep:

            """ + sweep);
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var cellsRun = 0;
        var found = await new AdaptiveSearch(campaign, (cells, _, _) =>
        {
            cellsRun += cells.Count;
            return Task.FromResult<IReadOnlyList<CellResult>>(
                [.. cells.Select(c => Result(campaign, c, formula(grid.Settings(c))))]);
        }).RunAsync();
        var passing = Frontier.Recommend(campaign, grid, found).Cells.Where(c => c.MeetsLimits);
        return (passing.MinBy(c => c.Objectives[0].Value)!.Settings, cellsRun);
    }

    private static long Choice(IEnumerable<CellResult> results) =>
        Frontier.Compute(Campaign, Grid, results).Recommendation!.Cell.Index;

    /// <summary>Returns the hypervolume of the passing cells, with the limits as the reference point.</summary>
    private static double Volume(IEnumerable<CellResult> results) => Hypervolume.Compute(
        [.. Frontier.Compute(Campaign, Grid, results).Cells.Where(c => c.MeetsLimits)
            .Select(c => c.Objectives.Select(o => o.Value).ToArray())],
        [2e5, 10_800, 1.5e6], [Direction.Minimise, Direction.Minimise, Direction.Minimise]);

    /// <summary>
    /// Returns a synthetic result in which each parameter improves one objective and worsens another.
    /// </summary>
    private static CellResult Result(long cell)
    {
        var settings = Grid.Settings(cell);
        var threshold = settings[0];
        var limit = settings[1] / 1e7;
        var rotation = settings[2];
        var blocks = settings[3];
        double[] values =
        [
            3e5 * Math.Exp(-0.5 * (threshold - 7)) * limit * 2 / rotation + 2e5 * Math.Exp(-blocks / 20),
            600 + 12 * blocks + 3600 / (limit * limit) + 200 * Math.Exp(0.6 * (threshold - 10)),
            1e5 * rotation + 5e3 * threshold,
        ];
        return Result(Campaign, cell, [.. values, values[0], values[1]]);
    }

    /// <summary>Returns a result in which the objectives and limits have these exact values.</summary>
    internal static CellResult Result(Campaign campaign, long cell, params double[] values)
    {
        var estimates = new Estimate[campaign.Measures.Count * campaign.Statistics.Count];
        foreach (var ((measure, statistic), value) in campaign.CriterionStatistics().Zip(values))
        {
            estimates[measure * campaign.Statistics.Count + statistic] = new Estimate(value, value, value, 0, 128);
        }

        return new CellResult(cell, estimates, null);
    }
}
