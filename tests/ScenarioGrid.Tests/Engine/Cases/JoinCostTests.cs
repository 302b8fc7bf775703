using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Cases;

/// <summary>Tests of the division for a thousand workers, whose ranges one thread joins.</summary>
public sealed class JoinCostTests
{
    private static readonly DivisionPolicy Policy = DivisionPolicy.Default with { JoinThreads = 1 };

    /// <summary>A case of 16 paths takes 5 s, and its join 0.3 s. Two ranges would save 2 s.</summary>
    [Theory]
    [InlineData(3, 8), InlineData(43, CaseSize.Whole)]
    public void Cases_are_divided_only_if_that_saves_more_time_than_all_their_joins_take(int cases, int rangePaths)
    {
        CaseSize[] sizes = [.. Enumerable.Repeat(new CaseSize(new PathRange(0, 16), Ticks: 600), cases)];

        Assert.All(Policy.ChooseRangePaths(sizes, workers: 1024, rate: 5e-4), size => Assert.Equal(rangePaths, size));
    }

    [Theory]
    [InlineData(129, 4096, 60, true)]
    [InlineData(900, 4096, 60, true)]
    [InlineData(2, 4096, 0.4, true)]
    [InlineData(900, 4096, 0.4, false)]
    [InlineData(100, 16, 60, true)]
    [InlineData(200, 16, 60, false)]
    public void Any_number_of_cells_is_divided_unless_their_joins_would_delay_the_sweep(
        int cells, int paths, double cellSeconds, bool expected)
    {
        var plan = new ScenarioPlan(CreateSweep(cells, paths));

        Assert.Equal(expected, Policy.AreJoinsAffordable(plan, cellSeconds / paths / plan.Campaign.Ticks));
    }

    private static Campaign CreateSweep(int cells, int paths) => TestCampaigns.Parse($$$"""
        version: 1
        campaign: joins
        paths: {{{paths}}}
        scenario:
          horizon: 10d
          tick: 1m
          instances: {eth: {kind: gbm-market}}
        sweep: {eth.spot: {from: 1000 USD, to: 2000 USD, steps: {{{cells}}} }}
        """);
}
