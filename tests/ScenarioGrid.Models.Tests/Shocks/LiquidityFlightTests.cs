using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class LiquidityFlightTests
{
    private const double Day = 86_400;

    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("liquidity-flight");

    [Fact]
    public void Log_liquidity_falls_and_recovers_with_the_given_half_lives()
    {
        var shock = new LiquidityFlight(new()
        {
            Fraction = new(0.75), HalfLife = new(10), For = new(1000), Recovery = new(500),
        });

        Assert.Equal(1, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(0.5, shock.ValueAt(seconds: 10, severity: 1), 1e-14);
        Assert.Equal(0.25, shock.ValueAt(seconds: 999, severity: 1), 1e-12);
        Assert.Equal(0.5, shock.ValueAt(seconds: 1500, severity: 1), 1e-12);
        Assert.Equal(0.0625, shock.ValueAt(seconds: 999, severity: 2), 1e-12);
    }

    [Fact]
    public void Half_lives_of_zero_make_the_withdrawal_immediate_and_permanent()
    {
        var shock = new LiquidityFlight(new() { Fraction = new(0.98), HalfLife = new(0), Recovery = new(0) });

        Assert.Equal(0.02, shock.ValueAt(seconds: 0, severity: 1), 1e-15);
        Assert.Equal(0.02, shock.ValueAt(seconds: 1000 * Day, severity: 1), 1e-15);
    }

    /// <summary>
    /// According to Kaiko, depth fell by 57 % when FTX collapsed and was still 40 % lower three months later.
    /// </summary>
    [Fact]
    public void A_recovery_of_124_days_reproduces_the_liquidity_flight_after_FTX()
    {
        var shock = new LiquidityFlight(new() { Fraction = new(0.57), Recovery = new(124 * Day) });

        Assert.Equal(0.43, shock.ValueAt(seconds: 3 * Day, severity: 1), 0.01);
        Assert.Equal(0.60, shock.ValueAt(seconds: 93 * Day, severity: 1), 0.01);
    }
}
