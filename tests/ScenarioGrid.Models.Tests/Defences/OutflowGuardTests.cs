using ScenarioGrid.Models.Defences;

namespace ScenarioGrid.Models.Tests.Defences;

public class OutflowGuardTests
{
    private const double Hour = 3600;

    private static readonly OutflowGuard.Parameters InstantResponse = new()
    {
        AveragingPeriod = new(200 * Hour), Responders = new() { Reaction = new(0), Hold = new(3 * Hour) },
    };

    [Fact]
    public void A_theft_of_ten_standard_deviations_pauses_at_once_and_is_not_a_false_alarm()
    {
        var (guard, harness) = WarmUp(InstantResponse);
        harness.Set(guard.Outgoing, 2000).Set(guard.BridgeStolen, 1000).Step();
        Assert.Equal((1, 0), (guard.Responders.Pauses.Span[0], guard.FalsePauses.Span[0]));
        harness.Set(guard.Outgoing, 1000).Set(guard.BridgeIsPaused, 1).Step(3);
        Assert.Equal(0, guard.Responders.IsPaused.Span[0]);
    }

    [Fact]
    public void A_burst_of_legitimate_transfers_causes_a_false_alarm()
    {
        var (guard, harness) = WarmUp(InstantResponse);
        harness.Set(guard.Outgoing, 2000).Step();
        Assert.Equal((1, 1), (guard.Responders.Pauses.Span[0], guard.FalsePauses.Span[0]));
    }

    [Fact]
    public void The_backlog_after_a_pause_raises_no_alarm_but_a_later_theft_does()
    {
        var (guard, harness) = WarmUp(InstantResponse);
        harness.Set(guard.Outgoing, 0).Set(guard.BridgeIsPaused, 1).Step(4);
        harness.Set(guard.Outgoing, 5000).Set(guard.BridgeIsPaused, 0).Step();
        Assert.Equal(0, guard.Responders.Pauses.Span[0]);
        harness.Set(guard.Outgoing, 5000).Step();
        Assert.Equal(1, guard.Responders.Pauses.Span[0]);
    }

    [Fact]
    public void A_theft_of_one_standard_deviation_per_tick_is_detected_after_about_ten_ticks()
    {
        // The published average run length is 10.4 at a threshold of 5. Here the noise alternates in sign and cancels
        // out.
        var (guard, harness) = WarmUp(InstantResponse);
        var ticks = 0;
        for (; guard.Responders.Pauses.Span[0] == 0 && ticks < 100; ticks++)
        {
            harness.Set(guard.Outgoing, ticks % 2 == 0 ? 1200 : 1000).Step();
        }

        Assert.InRange(ticks, 8, 16);
    }

    [Theory]
    [InlineData(4, 8760 / 335.37)]
    [InlineData(5, 8760 / 930.89)]
    public void The_false_alarm_rate_matches_published_tables(double threshold, double expected)
    {
        // The published two-sided run lengths are 167.68 and 465.44 ticks, and the one-sided ones are twice as long. A
        // year has 8760 ticks.
        var (guard, _) = WarmUp(InstantResponse with { Threshold = new(threshold) });
        Assert.Equal(expected, guard.FalseAlarms.Span[0], tolerance: 0.01 * expected);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(60)]
    public void The_same_outflow_causes_the_same_pauses_at_a_shorter_tick(int ticksPerHour)
    {
        List<double> PauseTimes(int parts)
        {
            var guard = new OutflowGuard(InstantResponse with { Threshold = new(2) });
            var harness = new Harness(guard, seconds: Hour / parts).Start();
            var random = new Random(1);
            List<double> times = [];
            for (var hour = 0; hour < 500; hour++)
            {
                harness.Set(guard.Outgoing, (900 + 200 * random.NextDouble()) / parts).Step(parts);
                times.AddRange(guard.Responders.Pauses.Span[0] > 0 ? [harness.Tick.Start] : []);
            }

            return times;
        }

        Assert.NotEmpty(PauseTimes(1));
        Assert.Equal(PauseTimes(1), PauseTimes(ticksPerHour));
    }

    /// <summary>Returns a guard that has observed an outflow of 1000 per tick, plus or minus 100.</summary>
    private static (OutflowGuard Guard, Harness Harness) WarmUp(OutflowGuard.Parameters p)
    {
        var guard = new OutflowGuard(p);
        var harness = new Harness(guard, seconds: Hour).Start();
        for (var tick = 0; tick < 200; tick++)
        {
            harness.Set(guard.Outgoing, tick % 2 == 0 ? 1100 : 900).Step();
        }

        return (guard, harness);
    }
}
