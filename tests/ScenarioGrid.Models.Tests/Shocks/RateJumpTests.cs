using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class RateJumpTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("rate-jump");

    [Fact]
    public void The_yield_rises_linearly_and_decays_with_the_given_half_life()
    {
        var shock = new RateJump(new() { Rise = new(0.4), RiseTime = new(100), HalfLife = new(50) });

        Assert.Equal(0.1, shock.ValueAt(seconds: 25, severity: 1), 1e-15);
        Assert.Equal(0.4, shock.ValueAt(seconds: 100, severity: 1), 1e-15);
        Assert.Equal(0.2, shock.ValueAt(seconds: 150, severity: 1), 1e-15);
        Assert.Equal(0.8, shock.ValueAt(seconds: 100, severity: 2), 1e-15);
    }

    [Fact]
    public void A_half_life_of_zero_makes_the_rise_permanent() =>
        Assert.Equal(0.2, new RateJump(new() { HalfLife = new(0) }).ValueAt(seconds: 1e7, severity: 1), 1e-15);
}
