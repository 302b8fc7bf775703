using ScenarioGrid.Models.Defences;

namespace ScenarioGrid.Models.Tests.Defences;

public class OutflowGuardTests
{
    private const double Hour = 3600;

    private static readonly OutflowGuard.Parameters InstantResponse = new()
    {
        Amount = new(10_000), Responders = new() { Reaction = new(0), Hold = new(3 * Hour) },
    };

    [Theory]
    [InlineData(9000, 0, 0, 0)]
    [InlineData(11_000, 0, 1, 1)]
    [InlineData(11_000, 5000, 1, 0)]
    public void An_outflow_above_the_amount_causes_a_pause_that_is_false_without_a_theft(
        double outflow, double stolen, double pauses, double falsePauses)
    {
        var (guard, harness) = Start(InstantResponse);
        harness.Set(guard.Outgoing, outflow).Set(guard.BridgeStolen, stolen).Step();
        Assert.Equal((pauses, falsePauses), (guard.Responders.Pauses.Span[0], guard.FalsePauses.Span[0]));
        harness.Set(guard.Outgoing, 0).Step(3);
        Assert.Equal(0, guard.Responders.IsPaused.Span[0]);
    }

    [Theory]
    [InlineData(6600, 0)]
    [InlineData(6800, 1)]
    public void An_outflow_counts_with_37_percent_after_one_window(double second, double pauses)
    {
        // Of 9,000 USD, 3,300 remain after six hours.
        var (guard, harness) = Start(InstantResponse);
        harness.Set(guard.Outgoing, 9000).Step();
        harness.Set(guard.Outgoing, 0).Step(5);
        harness.Set(guard.Outgoing, second).Step();
        Assert.Equal(pauses, guard.Responders.Pauses.Span[0]);
    }

    [Fact]
    public void No_outflow_raises_an_alarm_by_default()
    {
        var (guard, harness) = Start(new() { Responders = InstantResponse.Responders });
        harness.Set(guard.Outgoing, 1e12).Step();
        Assert.Equal(0, guard.Responders.Pauses.Span[0]);
    }

    [Theory]
    [InlineData(20_000, 0, 0)]
    [InlineData(31_000, 0, 1)]
    [InlineData(20_000, 20_000, 1)]
    public void The_queue_of_a_pause_raises_no_alarm_and_hides_no_other_outflow(
        double outflow, double stolen, double pauses)
    {
        var (guard, harness) = Start(InstantResponse);
        harness.Set(guard.BridgeIsPaused, 1).Set(guard.BridgeQueue, 50_000).Step();
        harness.Set(guard.BridgeIsPaused, 0).Set(guard.BridgeQueue, 20_000).Set(guard.Outgoing, 30_000).Step();
        Assert.Equal(0, guard.Responders.Pauses.Span[0]);
        harness.Set(guard.Outgoing, outflow).Set(guard.BridgeStolen, stolen).Step();
        Assert.Equal(pauses, guard.Responders.Pauses.Span[0]);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(60)]
    public void The_same_outflow_causes_the_same_pauses_at_a_shorter_tick(int ticksPerHour)
    {
        List<double> PauseTimes(int parts)
        {
            var guard = new OutflowGuard(InstantResponse with { Amount = new(6000) });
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

    private static (OutflowGuard Guard, Harness Harness) Start(OutflowGuard.Parameters p)
    {
        var guard = new OutflowGuard(p);
        return (guard, new Harness(guard, seconds: Hour).Start());
    }
}
