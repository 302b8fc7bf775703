using ScenarioGrid.Models.Defences;

namespace ScenarioGrid.Models.Tests.Defences;

public class PauseGuardTests
{
    private const double Minute = 60;

    private static readonly PauseGuard.Parameters FiveMinuteResponse = new()
    {
        Fall = new(0.2), Responders = new() { Reaction = new(5 * Minute), Hold = new(60 * Minute) },
    };

    private static readonly PauseGuard.Parameters InstantResponse = FiveMinuteResponse with
    {
        Responders = FiveMinuteResponse.Responders with { Reaction = new(0) },
    };

    [Fact]
    public void A_fast_fall_starts_a_pause_after_the_reaction_time_that_lasts_for_the_hold_time()
    {
        var (guard, harness) = Run(FiveMinuteResponse, price: 100);
        harness.Step(10).Set(guard.Price, 79).Step(5);
        Assert.Equal(0, guard.Responders.IsPaused.Span[0]);
        harness.Set(guard.Price, 100).Step();
        Assert.Equal((1, 1), (guard.Responders.IsPaused.Span[0], guard.Responders.Pauses.Span[0]));
        harness.Step(59);
        Assert.Equal((1, 0), (guard.Responders.IsPaused.Span[0], guard.Responders.Pauses.Span[0]));
        harness.Step();
        Assert.Equal(0, guard.Responders.IsPaused.Span[0]);
    }

    [Fact]
    public void An_equally_deep_slow_fall_raises_no_alarm()
    {
        var (guard, harness) = Run(FiveMinuteResponse, price: 100);
        for (var hour = 1; hour <= 24; hour++)
        {
            harness.Set(guard.Price, 100 - 2 * hour).Step(60);
            Assert.Equal(0, guard.Responders.IsPaused.Span[0]);
        }
    }

    [Fact]
    public void An_oracle_deviation_also_starts_a_pause()
    {
        var (guard, harness) = Run(InstantResponse, price: 100);
        harness.Set(guard.OracleError, 0.09).Step();
        Assert.Equal(0, guard.Responders.IsPaused.Span[0]);
        harness.Set(guard.OracleError, -0.11).Step();
        Assert.Equal(1, guard.Responders.IsPaused.Span[0]);
    }

    [Fact]
    public void A_paused_oracle_does_not_keep_itself_paused()
    {
        var (guard, harness) = Run(InstantResponse, price: 100);
        harness.Set(guard.OracleError, 0.3).Step();
        harness.Set(guard.OracleIsHalted, 1).Step(59);
        Assert.Equal(1, guard.Responders.IsPaused.Span[0]);
        harness.Step();
        Assert.Equal(0, guard.Responders.IsPaused.Span[0]);
    }

    private static (PauseGuard Guard, Harness Harness) Run(PauseGuard.Parameters p, double price)
    {
        var guard = new PauseGuard(p);
        return (guard, new Harness(guard, paths: 8, seconds: Minute).Set(guard.Price, price).Start());
    }
}
