using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Tests.Reporting.Tracing;

public class PathTimelineTests
{
    private static readonly ComponentCatalog Catalog =
        new(BuiltInComponents.Assembly, typeof(TestLender).Assembly);

    [Fact]
    public void A_timeline_lists_shocks_losses_and_outages_in_chronological_order()
    {
        var plan = Plan(
            "hourlyLoss: 1M USD", "{at: 3h, shock: price-jump, market: eth, size: -50 %, fall: 2h, recovery: 24h}");
        Assert.Equal(
            [
                "0d 03:00  ETH falls by 50 % in 2 hours and recovers with a half-life of 1 day",
                "0d 05:00  lender: bad debt $3M, most of it by 0d 08:00",
                "0d 05:00  other: bad debt $3M, most of it by 0d 08:00",
                "0d 06:00  lender and other: paused for 2 h",
                "end       bad debt $3M, beyond the limit of $2M",
            ],
            Replay(plan).Lines.Where(l => !l.Contains("price of", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_events_have_the_same_times_on_an_uneven_grid()
    {
        var plan = Plan(
            "hourlyLoss: 1M USD",
            "{at: 6h, shock: price-jump, market: eth, size: -50 %, fall: 1h, recovery: 24h}", "1m");

        Assert.False(plan.Campaign.Grid.IsUniform);
        Assert.Contains("0d 06:00  lender and other: paused for 2 h", Replay(plan).Lines);
        Assert.Contains(Replay(plan).Entries, entry => entry.Seconds is >= 5 * 3600 and <= 5.2 * 3600
            && entry.Text.StartsWith("lender: bad debt $3M", StringComparison.Ordinal));
    }

    [Fact]
    public void A_pause_that_outlasts_the_horizon_has_no_duration() => Assert.Contains(
        "06:00  lender and other: paused until the end of the simulation",
        Replay(Plan("hourlyLoss: 1M USD", "", horizon: "7h")).Lines);

    [Fact]
    public void An_uneventful_path_is_reported_as_such() => Assert.Equal(
        [
            "     No shock, attack, loss, outage or large price move occurred.",
            "end  bad debt $0, within the limit of $2M",
        ],
        Replay(Plan("hourlyLoss: 0 USD", "")).Lines);

    [Fact]
    public void Simultaneous_shocks_and_crises_share_one_line()
    {
        var timeline = Replay(Plan("hourlyLoss: 0 USD",
            "{at: 6h, crisis: dai-spike-2020, dai: eth, severity: 0.5}, "
            + "{at: 6h, shock: volatility, market: eth, multiple: 2}, "
            + "{at: 6h, shock: correlation, market: eth, severity: 0}", stressTick: "2m"));
        Assert.Matches(
            "dai-spike-2020.* 50 % of its severity; [^;]*ETH[^;]* 2 times[^;]*$",
            Assert.Single(timeline.Lines, line => line.StartsWith("0d 06:00", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_timeline_of_a_faulty_path_ends_at_the_fault()
    {
        var timeline = Replay(Plan("breaksAt: 20", "{at: 40h, shock: volatility, market: eth}"));
        Assert.Equal("lender", timeline.Fault?.Instance);
        Assert.Equal(
            [
                "0d 05:00  lender: bad debt $3M, most of it by 0d 08:00",
                "0d 05:00  other: bad debt $3M, most of it by 0d 08:00",
                "0d 06:00  lender and other: paused for 2 h",
            ],
            timeline.Lines);
    }

    [Fact]
    public void Losses_take_priority_when_there_are_too_many_events()
    {
        var shocks = Enumerable.Range(8, 30).Select(hour => $"{{at: {hour}h, shock: volatility, market: eth}}");
        var lines = Replay(Plan("hourlyLoss: 1M USD", string.Join(", ", shocks))).Lines;

        // The two extra lines are the note on omitted events and the final result.
        Assert.Equal(PathTimeline.MaxEvents + 2, lines.Count);
        Assert.Equal(2, lines.Count(l => l.Contains("bad debt $3M, most", StringComparison.Ordinal)));
        Assert.Matches("^ +[0-9]+ smaller events are omitted$", lines[^2]);
    }

    [Fact]
    public void The_reported_start_of_a_shock_includes_the_jitter_of_the_path()
    {
        var plan = Plan(
            "hourlyLoss: 0 USD",
            "{name: crash, at: 3h, shock: price-jump, market: eth, jitter: 1d, fall: 40m, recovery: 24h}");
        var crash = plan.GetSchedule([]).Of("crash");
        var onsets = Enumerable.Range(0, 20).Select(path => plan.GetOnset(crash, path)).ToArray();
        Assert.All(onsets.Index(), onset =>
        {
            var startTick = -1;
            PathTrace.Replay(plan, 0, onset.Index, (instances, lane, tick) =>
            {
                if (startTick < 0 && instances.First(i => i.Name == "eth").Port("logShift")[0].Span[lane] != 0)
                {
                    startTick = tick;
                }
            });
            Assert.Equal(startTick, Math.Floor(onset.Item / plan.Campaign.Grid.BaseTick) + 1);
        });
        Assert.Equal(onsets.Length, onsets.Distinct().Count());
    }

    private static PathTimeline Replay(ScenarioPlan plan) => new(PathRecording.Record(plan, cell: 0, path: 0));

    private static ScenarioPlan Plan(string lender, string stress, string stressTick = "1h", string horizon = "2d")
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: story
            paths: 24
            scenario:
              horizon: {{horizon}}
              tick: 1h
              stressTick: {{stressTick}}
              instances:
                eth: {kind: gbm-market, spot: 100 USD, volatility: 1 %/yr}
                lender: {kind: test-lender, {{lender}}}
                other: {kind: test-lender, {{lender}}}
              stress: [{{stress}}]
            limits:
              - lender.badDebt.p99 < 2M USD
            """, Catalog);
        return new ScenarioPlan(campaign);
    }
}

/// <summary>A lender that loses money from hour 5 to hour 8, and is paused for two of those hours.</summary>
[Component("test-lender", Family.Lending)]
public sealed class TestLender(TestLender.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Loss per hour.</summary>
        [Bounds(0, 1e9)] public Quantity<Usd> HourlyLoss { get; init; } = new(1e6);

        /// <summary>Hour from which the bad debt becomes NaN.</summary>
        [Bounds(0, 1000)] public Quantity<Count> BreaksAt { get; init; } = new(1000);
    }

    [Loss] [Bounds(0, double.PositiveInfinity)]
    public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    public FlagLane IsPaused { get; } = FlagLane.Output(false, Aggregation.Mean);

    public override void Step(in Tick tick)
    {
        var hour = tick.Start / 3600;
        foreach (ref var debt in BadDebt.Span)
        {
            var loss = hour is >= 5 and < 8 ? p.HourlyLoss.Value * tick.Seconds / 3600 : 0;
            debt += hour >= p.BreaksAt ? double.NaN : loss;
        }

        IsPaused.Span.Fill(hour is >= 6 and < 8 && p.HourlyLoss > 0 ? 1 : 0);
    }
}
