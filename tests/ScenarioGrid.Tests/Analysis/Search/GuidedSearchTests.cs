using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Search;

/// <summary>Searches of sweeps with few passes. Formulas of settings from 0 to 1 give the use of two limits.</summary>
public class GuidedSearchTests
{
    private static readonly Campaign Template = TestCampaigns.Parse("""
        version: 1
        campaign: guided
        paths: 128
        scenario: {horizon: 1d, tick: 1h, instances: {bridge: {kind: multisig-bridge}}}
        sweep: {bridge.tvl: {from: 0 USD, to: 1 USD, steps: 2}}
        limits: [bridge.stolen.mean < 1 USD, bridge.runningCost.mean < 1 USD]
        """);

    [Theory]
    [InlineData(1, 1_000_000, 0.0005)]
    [InlineData(2, 1000, 0.01)]
    [InlineData(3, 100, 0.04)]
    [InlineData(6, 12, 0.17)]
    public async Task A_small_region_in_the_interior_is_found_in_few_evaluations(int axes, int levels, double radius)
    {
        // At most one cell in a thousand passes, so drawing at random would need about 700 evaluations or more.
        var random = new Random(axes);
        var counts = new List<int?>();
        for (var seed = 0UL; seed < 5; seed++)
        {
            double[] centre = [.. Enumerable.Range(0, axes).Select(_ => 0.2 + 0.6 * random.NextDouble())];
            counts.Add(await CountUntilPassAsync(
                Create(axes, levels) with { Seed = seed }, x => [0.5 + 0.5 * GetDistance(x, centre) / radius, 0]));
        }

        Assert.All(counts, count => Assert.InRange(count ?? int.MaxValue, 1, 120));
    }

    [Fact]
    public async Task A_narrow_diagonal_band_between_two_limits_is_found()
    {
        static double Sum(double[] x) => x[0] + 2 * x[1] * x[2] + 1e-9;
        var counts = new List<int?>();
        for (var seed = 0UL; seed < 10; seed++)
        {
            var campaign = Create(axes: 4, levels: 40) with { Seed = seed };
            counts.Add(await CountUntilPassAsync(campaign, x => [Sum(x) / 0.6, 0.595 / Sum(x)]));
        }

        // The band is thinner than a level. The model can stall beside it, and the coarse design then has to help.
        Assert.DoesNotContain(null, counts);
        Assert.InRange(counts.Order().ElementAt(counts.Count / 2) ?? 0, 1, 60);
    }

    [Fact]
    public async Task A_grid_of_twenty_switches_is_searched_although_all_its_cells_are_corners()
    {
        var count = await CountUntilPassAsync(
            Create(axes: 20, levels: 2), x => [0.5 + x.Select((value, i) => Math.Abs(value - i % 2)).Sum() / 3, 0]);

        Assert.InRange(count ?? int.MaxValue, 1, 150);
    }

    [Theory]
    [InlineData(Design.Sobol)]
    [InlineData(Design.LatinHypercube)]
    public async Task A_sampled_design_is_searched_without_screening_all_its_points(Design design)
    {
        var grid = Create(axes: 3, levels: 2);
        var campaign = grid with { Sweep = grid.Sweep with { Design = design, Points = 25_000 } };

        var count = await CountUntilPassAsync(campaign, x => [GetDistance(x, [0.7, 0.2, 0.4]) / 0.05, 0]);

        Assert.InRange(count ?? int.MaxValue, 1, 120);
    }

    [Fact]
    public async Task Unordered_levels_choices_and_failing_cells_do_not_hide_a_pass()
    {
        var campaign = Create(axes: 3, levels: 30);
        var axes = campaign.Sweep.Axes;
        double[] shuffled = [.. Enumerable.Range(0, 30).Select(level => level * 7 % 30 / 29.0)];
        Axis[] changed =
        [
            axes[0] with { ListedLevels = shuffled }, axes[1],
            axes[2] with { Unit = null, Levels = 4, ListedLevels = [0, 1, 2, 3] },
        ];

        var count = await CountUntilPassAsync(
            campaign with { Sweep = campaign.Sweep with { Axes = changed } },
            x => x[1] > 0.45 ? null : [GetDistance(x, [0.3, 0.3]) / 0.05, 0.5 + 2 * Math.Abs(x[2] - 1)]);

        Assert.InRange(count ?? int.MaxValue, 1, 150);
    }

    [Theory]
    [InlineData(3, 100)]
    [InlineData(20, 2)]
    public async Task A_search_without_any_pass_ends_after_a_small_part_of_the_grid(int axes, int levels)
    {
        var evaluations = 0;

        var count = await CountUntilPassAsync(Create(axes, levels), x =>
        {
            evaluations++;
            return [2 + x[0], 0];
        });

        Assert.Null(count);
        Assert.InRange(evaluations, 1, 3000);
    }

    [Fact]
    public void The_cells_that_a_search_lists_do_not_count_against_the_size_of_a_file()
    {
        var campaign = TestCampaigns.Parse(Template.Text.Replace("steps: 2", "steps: 50000", StringComparison.Ordinal));

        var round = campaign.WithOnlyCells(Enumerable.Range(0, 25_000).Select(cell => 2L * cell));

        Assert.Equal(25_000, round.Sweep.Only!.Count);
    }

    [Theory]
    [InlineData(1_000_000, true)]
    [InlineData(600, false)]
    public void Only_a_long_sweep_gets_the_advice_to_search(int levels, bool expected)
    {
        var campaign = Create(axes: 1, levels);

        Assert.Equal(expected, RobustSearch.SavesTime(campaign));
        Assert.False(RobustSearch.SavesTime(campaign with { Limits = [] }));
    }

    private static double GetDistance(double[] settings, double[] centre) =>
        Math.Sqrt(settings.Zip(centre, (a, b) => (a - b) * (a - b)).Sum());

    private static Campaign Create(int axes, int levels)
    {
        var axis = Template.Sweep.Axes[0] with { Levels = levels };
        return Template with { Sweep = Template.Sweep with { Axes = [.. Enumerable.Repeat(axis, axes)] } };
    }

    /// <summary>Returns the evaluations up to the end of the first round with a pass, or null if none has.</summary>
    private static async Task<int?> CountUntilPassAsync(Campaign campaign, Func<double[], double[]?> formula)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var evaluations = 0;
        var search = new AdaptiveSearch(campaign, (cells, _, _) =>
        {
            Assert.InRange(cells.Count, 1, AdaptiveSearch.MaxRoundCells);
            evaluations += cells.Count;
            CellResult[] results = [.. cells.Select(cell => ToResult(campaign, cell, formula(grid.Settings(cell))))];
            return results.Any(r => r.Error is null && Frontier.EvaluateCell(campaign, grid, r).MeetsLimits)
                ? throw new OperationCanceledException()
                : Task.FromResult<IReadOnlyList<CellResult>>(results);
        });
        try
        {
            await search.RunAsync();
            return null;
        }
        catch (OperationCanceledException)
        {
            return evaluations;
        }
    }

    private static CellResult ToResult(Campaign campaign, long cell, double[]? values) =>
        values is null ? new CellResult(cell, [], "rule") : AdaptiveSearchTests.Result(campaign, cell, values);
}
