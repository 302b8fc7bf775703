using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.TimeSteps;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.TimeSteps;

/// <summary>The grid that a campaign gets, and its effect on shocks.</summary>
public class ScheduledGridTests
{
    private const string Halt = "{name: halt, at: 70m, shock: chain-halt, chain: chain, for: 40m}";

    [Fact]
    public void A_campaign_without_stress_has_a_uniform_grid() =>
        Assert.Equal("48 ticks of 60 min", TestCampaigns.Parse(Write("")).Grid.Describe());

    [Fact]
    public void Ticks_are_one_block_around_a_jump_and_long_elsewhere()
    {
        var grid = TestCampaigns.Parse(Write(Halt)).Grid;

        Assert.All((double[])[4190, 4200, 4260, 6600], time => Assert.Equal(12, GetTick(grid, time)));
        Assert.All((double[])[0, 86_400], time => Assert.Equal(3600, GetTick(grid, time)));
        Assert.InRange(grid.Count, 49, 400);
    }

    [Theory]
    [InlineData("tick: 1h", "0.4s", 0.4)]
    [InlineData("tick: 30s", "12s", 10)]
    [InlineData("tick: 1h", "7s", 3600.0 / 520)]
    [InlineData("tick: 1h", "60s", 12)]
    [InlineData("tick: 1h, stressTick: 1m", "12s", 60)]
    public void The_shortest_tick_divides_the_tick_and_does_not_exceed_a_block(
        string clock, string block, double expected)
    {
        var grid = TestCampaigns.Parse(Write(Halt, clock, chain: $", slot: {block}")).Grid;

        Assert.Equal(expected, grid.ShortestTick, 1e-9);
        Assert.InRange(grid.Count - grid.Horizon / grid.BaseTick, 1, 600);
    }

    [Fact]
    public void No_tick_spans_much_more_than_the_allowed_change_of_a_price()
    {
        var campaign = TestCampaigns.Parse(Write("{at: 1h, shock: price-path, market: eth, shape: may-2021}"));
        var shock = new ScenarioPlan(campaign).GetShocks([])[0];

        var changes = GetTicks(campaign.Grid).Where(tick => tick.Start >= 3600)
            .Select(tick => Math.Abs(shock.At(tick.End - 3600) - shock.At(tick.Start - 3600)));

        Assert.InRange(changes.Max(), 0, 0.0031);
    }

    [Theory]
    [InlineData("sweep: {halt.at: [70m, 1001m, 31h], halt.for: [5s, 7m, 5h]}")]
    [InlineData("sweep: {halt.at: {from: 1h, to: 3h, steps: 1000}, halt.for: {from: 2m, to: 1h, steps: 1000}}")]
    [InlineData("sweep: {halt.for: {from: 0s, to: 20h, steps: 5000}, halt.scale: [0.5, 1]}")]
    [InlineData("sweep: {sample: {design: sobol, points: 4096}, halt.for: [1m, 9h], halt.at: [1h, 2h]}")]
    [InlineData("presets: {late: {halt.at: 1234m, halt.severity: 0.01}}")]
    public void Every_cell_keeps_the_length_of_a_halt(string settings)
    {
        var plan = new ScenarioPlan(TestCampaigns.Parse(Write(Halt) + settings));
        var ticks = GetTicks(plan.Campaign.Grid);
        var spread = Enumerable.Range(0, 60).Select(sample => sample * 104_729L % plan.Cells.Count);

        foreach (var cell in spread.Concat([1, 2, 3, plan.Cells.Count - 1]).Where(cell => cell < plan.Cells.Count))
        {
            var halt = plan.GetShocks(plan.Cells.Settings(cell))[0];
            var expected = halt.Shock.GetBreakpoints(halt.Timing.Severity)![0] * halt.Timing.Scale;
            var simulated = ticks.Where(tick => tick.Start >= halt.Timing.Onset)
                .Sum(tick => tick.Seconds * halt.At(tick.Start - halt.Timing.Onset));
            Assert.True(Math.Abs(simulated - expected) <= 0.1001 * expected, $"{cell}: {simulated} for {expected}");
        }
    }

    [Fact]
    public void Stress_cases_and_entries_that_follow_others_get_their_own_windows()
    {
        const string Uncertain = "uncertainties: {halt.at: [20h]}\nlimits: [chain.downtime.mean < 1d]";
        var stress = Halt + ", {after: halt, at: 10h, shock: price-jump, market: eth, fall: 0s, recovery: 0s}";

        var grid = TestCampaigns.Parse(Write(stress) + Uncertain).Grid;

        Assert.All((double[])[40_200, 72_000, 108_000], time => Assert.Equal(12, GetTick(grid, time)));
    }

    [Fact]
    public void A_subset_of_the_cells_has_the_grid_of_the_full_sweep()
    {
        var campaign = TestCampaigns.Parse(Write(Halt) + "sweep: {halt.at: [70m, 20h]}");

        Assert.Equal(GetTicks(campaign.Grid), GetTicks(campaign.WithOnlyCells([1]).Grid));
    }

    [Theory]
    [InlineData("jitter: 5h")]
    [InlineData("wait: 1h")]
    public void A_halt_with_a_random_onset_keeps_its_length(string delay)
    {
        var mean = CampaignRun.Means(Write($"{{at: 1h, {delay}, shock: chain-halt, chain: chain, for: 5m}}"));

        Assert.Equal(300, mean("chain.downtime"), 30.0);
    }

    [Fact]
    public void A_wide_range_of_onsets_lengthens_the_ticks_and_causes_a_warning()
    {
        var campaign = TestCampaigns.Parse(Write("{wait: 9d, shock: chain-halt, chain: chain}", horizon: "90d"));

        Assert.Contains(campaign.Warnings, warning => warning.Code == "TICK_BUDGET");
        Assert.InRange(campaign.Ticks - 90 * 24, 1, GridScheduler.TickBudget);
    }

    [Theory]
    [InlineData(Halt, "")]
    [InlineData("{at: 1h, shock: chain-halt, chain: chain, for: 90m}", "")]
    [InlineData("{at: 1h, jitter: 1h, shock: chain-halt, chain: chain, for: 2h}", "")]
    [InlineData("{at: 70m, shock: price-jump, market: eth, fall: 0s, recovery: 5h}", "")]
    [InlineData("{name: halt, at: 1h, shock: chain-halt, chain: chain, for: 2h}", "sweep: {halt.severity: [0.1, 1]}")]
    public void A_grid_that_distorts_a_shock_is_refused_with_a_stress_tick_that_fits(string stress, string settings)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Write(stress, "tick: 1h, stressTick: 1h") + settings, BuiltInComponents.Catalog, problems);

        var error = Assert.Single(problems.Sorted());
        Assert.Equal("TICK", error.Code);
        var fitting = error.Message.Split("set stressTick to ")[1].Split(" or less")[0];
        TestCampaigns.Parse(Write(stress, $"tick: 1h, stressTick: {fitting}") + settings);
    }

    [Fact]
    public void A_uniform_grid_is_accepted_if_a_shock_lies_on_it()
    {
        var text = Write("{at: 1h, shock: chain-halt, chain: chain, for: 1h}", "tick: 1h, stressTick: 1h");

        Assert.True(TestCampaigns.Parse(text).Grid.IsUniform);
    }

    [Fact]
    public void A_stress_tick_above_the_tick_is_an_error()
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Write("", "tick: 1m, stressTick: 1h"), BuiltInComponents.Catalog, problems);

        Assert.Equal("RANGE", Assert.Single(problems.Sorted()).Code);
    }

    [Theory]
    [InlineData("2d", 600)]
    [InlineData("10m", 12)]
    [InlineData("100003s", 100_003.0 / 200)]
    public void The_default_tick_divides_the_horizon(string horizon, double expected) =>
        Assert.Equal(expected, TestCampaigns.Parse(Write("", "correlations: []", horizon)).Grid.BaseTick, 1e-9);

    [Fact]
    public void The_ceiling_is_the_minimum_over_the_overlapping_windows()
    {
        var window = Gen.Select(Gen.Int[-5, 100], Gen.Int[1, 30], Gen.Int[1, 50])
            .Select((start, length, tick) => new TickWindow(start, start + length, tick));
        Gen.Select(window.Array[0, 12], Gen.Int[0, 89], Gen.Int[1, 10]).Sample((windows, start, length) =>
        {
            var expected = windows.Where(w => w.Start < start + length && w.End > start)
                .Select(w => w.LongestTick).Append(double.PositiveInfinity).Min();
            Assert.Equal(expected, new TickCeiling(windows, horizon: 100).GetLongestTick(start, start + length));
        });
    }

    private static double GetTick(TimeGrid grid, double time) => grid[grid.IndexAt(time)].Seconds;

    private static TickTime[] GetTicks(TimeGrid grid) => [.. Enumerable.Range(0, grid.Count).Select(i => grid[i])];

    private static string Write(string stress, string clock = "tick: 1h", string horizon = "2d", string chain = "") =>
        $$"""
        version: 1
        campaign: grid
        paths: 8
        scenario:
          horizon: {{horizon}}
          {{clock.Replace(", ", "\n  ", StringComparison.Ordinal)}}
          instances:
            eth: {kind: gbm-market, volatility: 0 %/yr}
            chain: {kind: proof-of-stake-chain{{chain}}}
          stress: [{{stress}}]

        """;
}
