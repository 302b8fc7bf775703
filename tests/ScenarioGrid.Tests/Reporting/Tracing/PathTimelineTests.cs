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
    public void A_story_tells_shocks_prices_losses_and_closures_in_the_order_of_time()
    {
        var plan = Plan("hourlyLoss: 1M USD", "{at: 3h, shock: price-jump, market: eth, size: -50 %, fall: 2h}");
        Assert.Equal(
            [
                "0d 03:00  stress begins: price jump on eth (size -50 %)",
                "0d 05:00  lender: bad debt 3M USD, most of it by 0d 08:00",
                "0d 05:00  other: bad debt 3M USD, most of it by 0d 08:00",
                "0d 06:00  lender and other: paused for 2 hours",
                "end       bad debt 3M USD, beyond the limit of 2M USD",
            ],
            PathTimeline.Of(plan, 0, 0).Lines.Where(l => !l.Contains("price of", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_path_on_which_nothing_happened_says_so() => Assert.Equal(
        [
            "     No shock, attack, loss, closure or large move of a price came.",
            "end  bad debt 0 USD, within the limit of 2M USD",
        ],
        PathTimeline.Of(Plan("hourlyLoss: 0 USD", ""), 0, 0).Lines);

    [Fact]
    public void What_begins_at_once_is_one_line_and_so_is_a_crisis()
    {
        var story = PathTimeline.Of(Plan("hourlyLoss: 0 USD",
            "{at: 6h, crisis: dai-spike-2020, dai: eth, severity: 0.5}, "
            + "{at: 6h, shock: volatility, market: eth, multiple: 2}, "
            + "{at: 6h, shock: correlation, market: eth, severity: 0}"), 0, 0);
        Assert.Equal(
            "0d 06:00  stress begins: crisis dai-spike-2020 (severity 0.5); volatility on eth (multiple 2)",
            Assert.Single(story.Lines, l => l.Contains("stress", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_path_that_breaks_is_told_until_then()
    {
        var story = PathTimeline.Of(Plan("breaksAt: 20", "{at: 40h, shock: volatility, market: eth}"), 0, 0);
        Assert.Equal("lender", story.Fault?.Instance);
        Assert.Equal(
            [
                "0d 05:00  lender: bad debt 3M USD, most of it by 0d 08:00",
                "0d 05:00  other: bad debt 3M USD, most of it by 0d 08:00",
                "0d 06:00  lender and other: paused for 2 hours",
            ],
            story.Lines);
    }

    [Fact]
    public void Of_too_much_the_losses_are_told()
    {
        var shocks = Enumerable.Range(8, 30).Select(hour => $"{{at: {hour}h, shock: volatility, market: eth}}");
        var lines = PathTimeline.Of(Plan("hourlyLoss: 1M USD", string.Join(", ", shocks)), 0, 0).Lines;
        Assert.Equal(PathTimeline.HappeningsMax + 2, lines.Count);
        Assert.Equal(2, lines.Count(l => l.Contains("bad debt 3M USD, most", StringComparison.Ordinal)));
        Assert.Matches("^ +[0-9]+ lesser things are left out$", lines[^2]);
    }

    [Fact]
    public void A_shock_is_told_at_the_time_at_which_it_strikes_this_path()
    {
        var plan = Plan("hourlyLoss: 0 USD", "{name: crash, at: 3h, shock: price-jump, market: eth, jitter: 1d}");
        var moment = plan.GetSchedule([]).Of("crash");
        var onsets = Enumerable.Range(0, 20).Select(path => plan.GetOnset(moment, path)).ToArray();
        Assert.All(onsets.Index(), onset =>
        {
            var struck = -1;
            PathTrace.Replay(plan, 0, onset.Index, (instances, lane, tick) =>
            {
                if (struck < 0 && instances.First(i => i.Name == "eth").Port("logShift")[0].Span[lane] != 0)
                {
                    struck = tick;
                }
            });
            Assert.Equal(struck, Math.Floor(onset.Item / plan.Campaign.TickSeconds) + 1);
        });
        Assert.Equal(onsets.Length, onsets.Distinct().Count());
    }

    private static ScenarioPlan Plan(string lender, string stress)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: story
            paths: 24
            scenario:
              horizon: 2d
              tick: 1h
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

/// <summary>Loses money from its fifth to its eighth hour, and is paused for two of them.</summary>
[Component("test-lender", Family.Lending)]
public sealed class TestLender(TestLender.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Loss of an hour.</summary>
        [Bounds(0, 1e9)] public Quantity<Usd> HourlyLoss { get; init; } = new(1e6);

        /// <summary>Tick in which the debt is no number any more.</summary>
        [Bounds(0, 1000)] public Quantity<Count> BreaksAt { get; init; } = new(1000);
    }

    [Loss] [Bounds(0, double.PositiveInfinity)]
    public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    public FlagLane IsPaused { get; } = FlagLane.Output(false, Aggregation.Mean);

    public override void Step(in Tick tick)
    {
        foreach (ref var debt in BadDebt.Span)
        {
            debt += tick.Index >= p.BreaksAt ? double.NaN
                : tick.Index is >= 5 and < 8 ? p.HourlyLoss.Value : 0;
        }

        IsPaused.Span.Fill(tick.Index is 6 or 7 && p.HourlyLoss > 0 ? 1 : 0);
    }
}
