using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class CellWorldsTests
{
    [Fact]
    public void A_world_is_what_the_scenario_would_be_if_it_were_written_so()
    {
        var (campaign, cell) = Run("20M USD", "1", "across: {pool.liquidity: [5M USD], price-jump.severity: [1.4]}");
        Assert.Equal(Judged(Run("5M USD", "1", "across: {}")), cell.Worlds[0]);
        Assert.Equal(Judged(Run("20M USD", "1.4", "across: {}")), cell.Worlds[1]);

        // A thinner pool alone takes fewer forced sales and leaves less bad debt here: the worst is the one as written,
        // so that all at its worst is a world that was met, and counts again.
        Assert.Equal(3, cell.Worlds.Count);
        Assert.Equal(cell.Worlds[1], cell.Worlds[2]);
        Assert.Equal(2, campaign.Judged().Count);
    }

    [Fact]
    public void Worlds_that_only_help_to_choose_take_fewer_paths()
    {
        var (campaign, cell) = Run("20M USD", "1", "");
        Assert.Equal(campaign.Worlds.All.Count, cell.Worlds.Count);
        Assert.All(cell.Worlds, w => Assert.Equal(64, w[0].Paths));
    }

    [Fact]
    public void A_cell_that_fails_in_the_expected_world_meets_no_other()
    {
        var (_, cell) = Run("20M USD", "1", "across: {pool.liquidity: [5M USD]}", limit: "-1 USD");
        Assert.Empty(cell.Worlds);
    }

    [Fact]
    public void The_size_of_a_block_changes_no_bit_and_bytes_tell_all()
    {
        var bytes = Run("20M USD", "1", "").Cell.ToBytes();
        Assert.Equal(bytes, Run("20M USD", "1", "", block: 8).Cell.ToBytes());
        Assert.Equal(bytes, CellResult.Read(bytes).ToBytes());
    }

    [Fact]
    public void Without_thresholds_all_worlds_are_met_and_the_last_levels_come_together()
    {
        const string Lines = "across: {pool.liquidity: [10M USD, 5M USD], price-jump.severity: [1.4]}";
        var (_, cell) = Run("20M USD", "1", Lines, limit: null);
        Assert.Equal(4, cell.Worlds.Count);
        Assert.Equal(Judged(Run("5M USD", "1.4", "across: {}", limit: null)), cell.Worlds[3]);
    }

    [Theory]
    [InlineData("1", "-1 USD", 72), InlineData("1", "1B USD", 600)]
    [InlineData("0", "1B USD", 600)] // nothing has happened yet, which proves nothing
    public void A_cell_gets_more_paths_until_they_decide_and_the_bits_of_a_cell_that_began_with_them(
        string severity, string limit, int paths)
    {
        const string Range = "{from: 72, to: 600}";
        var cell = Run("20M USD", severity, "across: {}", limit, paths: Range).Cell;
        Assert.Equal(paths, cell.Paths);
        Assert.Equal(cell.ToBytes(), Run("20M USD", severity, "across: {}", limit, paths: $"{paths}").Cell.ToBytes());
        var small = Run("20M USD", severity, "across: {}", limit, block: 8, paths: Range).Cell;
        Assert.Equal(cell.ToBytes(), small.ToBytes());
    }

    [Theory]
    [InlineData("72"), InlineData("200"), InlineData("{from: 72, to: 200}")]
    public void Paths_that_are_known_are_not_run_again_and_change_no_bit(string more)
    {
        var fresh = Run("20M USD", "1", "", paths: more).Cell.ToBytes();
        var paths = new Notebook();
        Run("20M USD", "1", "", kept: paths);
        Assert.Equal(fresh, Run("20M USD", "1", "", paths: more, kept: paths).Cell.ToBytes());

        // They are taken as they stand: with another number among them, the cell comes to something else.
        Run("20M USD", "1", "", kept: paths);
        Array.ForEach(paths.Worlds[0].Values, v => v![0] += 1);
        Assert.NotEqual(fresh, Run("20M USD", "1", "", paths: more, kept: paths).Cell.ToBytes());
    }

    private static Estimate[] Judged((Campaign Campaign, CellResult Cell) run) => [.. run.Campaign.Judged()
        .Select(j => run.Cell.At(j.Measure, j.Statistic, run.Campaign.Statistics.Count))];

    private static (Campaign Campaign, CellResult Cell) Run(
        string liquidity, string severity, string lines, string? limit = "1B USD", int block = 64,
        string paths = "72", IPathValues? kept = null)
    {
        var campaign = Written.Campaign($$"""
            version: 1
            campaign: worlds
            paths: {{paths}}
            scenario:
              horizon: 4h
              tick: 10m
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth, liquidity: {{liquidity}}, fee: 30 bps}
                twap: {kind: twap-oracle, venue: pool, window: 30m}
                vaults: {kind: cdp-lending, oracle: twap, router: pool, debt: 60M USD}
              stress:
                - {at: 1h, shock: price-jump, market: eth, size: -40 %, severity: {{severity}}}
            objectives:
              robustness: minimise vaults.badDebt.es95
            thresholds: [{{(limit is null ? "" : $"vaults.badDebt.mean < {limit}")}}]
            {{lines}}
            """);
        var plan = new ScenarioPlan(campaign, block);
        var runner = new CellRunner(plan, ScenarioFactory.Instances(plan), [0], kept);
        while (!runner.IsDone)
        {
            runner.Advance(10_000);
        }

        return (campaign, Assert.Single(runner.TakeResults()));
    }

    private sealed class Notebook : IPathValues
    {
        public IReadOnlyList<WorldPaths> Worlds { get; private set; } = [];

        public bool HasRoom => true;

        public IReadOnlyList<WorldPaths> Read(long cell) => Worlds;

        public void Write(long cell, IReadOnlyList<WorldPaths> worlds) => Worlds = worlds;
    }
}
