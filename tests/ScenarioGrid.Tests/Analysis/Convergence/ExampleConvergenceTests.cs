using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Analysis.Convergence;

/// <summary>
/// Compares the judged means of every example with those on the finest affordable grid. The configuration is the
/// current one, or else the middle cell.
/// </summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public class ExampleConvergenceTests(ITestOutputHelper output)
{
    private const int Paths = 32;

    /// <summary>The path-ticks for the finer grid. An example that needs far more uses half the paths.</summary>
    private const int Budget = 400_000;

    /// <summary>The measures that are known to differ, as "example: measure".</summary>
    private static readonly string[] KnownDifferences =
    [
        // The tracking error is 0.47 %/yr at the example's tick and 0.54 %/yr at a tenth of it. Its limit is 3 %/yr.
        "rebalancing-tools: fund.trackingError",

        // Today's bridge is emptied by a run that lasts days, and its mean cost is 43M USD at the example's tick and
        // 61M USD at an eighth of it. It fails its limits on both grids, and the run warns of the difference.
        "bridge-verification: cost", "bridge-verification: vaults.badDebt",
    ];

    [Theory]
    [MemberData(nameof(ExampleTests.Examples), MemberType = typeof(ExampleTests))]
    public void The_judged_means_of_an_example_agree_with_a_finer_grid(string example)
    {
        var file = ExampleFiles.Paths[example];
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);

        var means = FineGrids.IsOneBlock(campaign, campaign.Grid.LongestTick) ? [] : Compare(campaign);

        var expected = KnownDifferences.Where(entry => entry.StartsWith(example + ":", StringComparison.Ordinal));
        var actual = means.Where(mean => mean.IsMaterial).Select(mean => $"{example}: {mean.Measure}");
        Assert.Equal(expected.Order(StringComparer.Ordinal), actual.Order(StringComparer.Ordinal));
    }

    /// <summary>The coupled paths of this example agree exactly, because its error comes from the market.</summary>
    [Fact]
    public void An_error_that_the_coupling_hides_is_found_on_uncoupled_paths()
    {
        var file = ExampleFiles.Paths["backtest-maker"];
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);
        var plan = new ScenarioPlan(campaign);
        var settings = plan.Cells.Settings(0);

        var paths = Simulate(campaign, campaign.Grid.Refine(300), settings, 128);

        var liquidated = MeanComparison.Compute(plan, settings, campaign.IndexOfMeasure("vaults.liquidated"), paths);
        Assert.True(liquidated.IsMaterial, liquidated.ToString());
    }

    private static CoupledPaths Simulate(Campaign campaign, TimeGrid fineGrid, double[] settings, int paths)
    {
        var runner = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 });
        var coupled = new CoupledCase(new CaseRequest(settings, paths), campaign.Grid, fineGrid);
        return CoupledSimulation.Run([coupled], [.. Enumerable.Range(0, campaign.Measures.Count)], runner)[0];
    }

    private MeanComparison[] Compare(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        var settings = plan.Cells.Settings(campaign.Current ?? plan.Cells.Count / 2);
        var grid = FineGrids.FindFinest(campaign, Budget / Paths) ?? FineGrids.FindCoarsest(campaign)!;
        var pathCount = (long)grid.Count * Paths > 3 * Budget / 2 ? Paths / 2 : Paths;
        var paths = Simulate(campaign, grid, settings, pathCount);
        Assert.True(paths.Error is null, paths.Error);
        var measures = MeanComparison.GetJudgedMeasures(campaign);
        MeanComparison[] means = [.. measures.Select(m => MeanComparison.Compute(plan, settings, m, paths))];
        output.WriteLine($"seed {campaign.Seed}; {campaign.Grid.Describe()}; finer: {grid.Describe()}");
        Array.ForEach(means, mean => output.WriteLine(mean.ToString()));
        return means;
    }
}
