using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Engine.TimeSteps;

/// <summary>The effect of what components, attacks and third-party shocks declare on the grid.</summary>
public class TickLimitTests
{
    private const string Pulse = "{at: 1h, shock: late-pulse, target: probe}";

    private static readonly ComponentCatalog Catalog = new(typeof(Probe).Assembly);

    [Fact]
    public void A_tick_above_a_limit_causes_a_warning_that_names_a_tick_that_fits()
    {
        var warning = Assert.Single(Load("tick: 1h", "limit: 7m").Warnings);

        Assert.Equal("TICK", warning.Code);
        Assert.Equal("probe needs ticks of at most 7 min, because it is a test; set tick to 6 min", warning.Message);
        Assert.Empty(Load("tick: 6 min", "limit: 7m").Warnings);
    }

    [Fact]
    public void The_default_tick_meets_the_shortest_limit_of_the_sweep()
    {
        var campaign = Load("", "limit: 7m", settings: "sweep: {probe.limit: [7m, 100s, 1h]}");

        Assert.Equal(60, campaign.Grid.BaseTick);
        Assert.Empty(campaign.Warnings);
    }

    [Theory]
    [InlineData("", "", 0)]
    [InlineData(Pulse, "", 0)]
    [InlineData(Pulse, "\n  stressTick: 30s", 1)]
    public void A_limit_under_stress_is_compared_with_the_stress_tick(string stress, string stressTick, int warnings) =>
        Assert.Equal(warnings, Load("tick: 1h" + stressTick, "limit: 20s, stressOnly: true", stress).Warnings.Count);

    [Fact]
    public void Ticks_stay_within_the_limit_for_the_longest_response_time()
    {
        var grid = Load("tick: 1h", "limit: 1m, stressOnly: true", Pulse, "sweep: {probe.response: [1m, 1h]}").Grid;

        Assert.Equal(60, grid[grid.IndexAt(3600 + LatePulse.End + 3500)].Seconds);
    }

    [Fact]
    public void An_attack_has_its_ticks_from_every_onset_until_it_has_played_out()
    {
        var grid = Load("tick: 1h", "limit: 1d", "{attack: probe-attack}", "sweep: {probe-attack.at: [1h, 9h]}").Grid;

        Assert.All((double[])[3600, 10_790, 39_590], time => Assert.Equal(12, grid[grid.IndexAt(time)].Seconds));
        Assert.Equal(3600, grid[grid.IndexAt(80_000)].Seconds);
    }

    [Fact]
    public void A_shock_without_breakpoints_keeps_its_length()
    {
        var grid = Load("tick: 1h", "limit: 1d", Pulse).Grid;

        var length = Enumerable.Range(0, grid.Count)
            .Sum(tick => grid[tick].Seconds * new LatePulse().ValueAt(grid[tick].Start - 3600, severity: 1));

        Assert.Equal(LatePulse.End - LatePulse.Start, length, 30.0);
    }

    [Fact]
    public void A_shock_without_breakpoints_causes_a_warning_if_sampling_could_miss_a_block() =>
        Assert.Equal("BREAKPOINTS", Assert.Single(Load("tick: 1h", "limit: 1d", Pulse, horizon: "9d").Warnings).Code);

    private static Campaign Load(
        string clock, string probe, string stress = "", string settings = "", string horizon = "1d") =>
        TestCampaigns.Parse(
            $$"""
            version: 1
            campaign: limits
            paths: 8
            scenario:
              horizon: {{horizon}}
              {{clock}}
              instances:
                probe: {kind: tick-probe, {{probe}}}
              stress: [{{stress}}]
            {{settings}}
            """,
            Catalog);

    [Component("tick-probe", Family.Services)]
    public sealed class Probe(Probe.Parameters p) : Component
    {
        public sealed record Parameters
        {
            [Bounds(1, 86_400)] public Quantity<Second> Limit { get; init; } = new(60);

            [Bounds(0, 86_400)] public Quantity<Second> Response { get; init; } = new(0);

            public bool StressOnly { get; init; }
        }

        public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

        public Lane<Number> Level { get; } = Lane.Output<Number>(0, Aggregation.Final);

        public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
            [new(p.Limit, "it is a test") { AppliesOnlyUnderStress = p.StressOnly }];

        public override double GetResponseTime(double blockSeconds) => p.Response;
    }

    [Component("probe-attack", Family.Attacks)]
    public sealed class ProbeAttack : Attack
    {
        public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [new(blockSeconds, "it pushes")];

        public override double GetResponseTime(double blockSeconds) => 7200;
    }

    [Shock("late-pulse", "target", "halted")]
    public sealed class LatePulse : Shock
    {
        public const double Start = 20_001;
        public const double End = 20_311;

        public override double ValueAt(double seconds, double severity) => seconds is >= Start and < End ? severity : 0;
    }
}
