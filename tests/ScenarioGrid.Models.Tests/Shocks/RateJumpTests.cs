using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class RateJumpTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockLaws.Check("rate-jump");

    [Fact]
    public void The_yield_rises_linearly_and_decays_with_the_given_half_life()
    {
        var shock = new RateJump(new() { Rise = new(0.4), Climb = new(100), HalfLife = new(50) });

        Assert.Equal(0.1, shock.At(25, 1), 1e-15);
        Assert.Equal(0.4, shock.At(100, 1), 1e-15);
        Assert.Equal(0.2, shock.At(150, 1), 1e-15);
        Assert.Equal(0.8, shock.At(100, 2), 1e-15);
    }

    [Fact]
    public void A_half_life_of_zero_makes_the_rise_permanent() =>
        Assert.Equal(0.2, new RateJump(new() { HalfLife = new(0) }).At(1e7, 1), 1e-15);
}
