using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class PriceJumpTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("price-jump");

    [Fact]
    public void The_price_falls_to_its_low_and_recovers_with_the_given_half_life()
    {
        var shock = new PriceJump(new() { Size = new(-0.4), Fall = new(600), Recovery = new(1000) });

        Assert.Equal(0, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(Math.Log(0.6) / 2, shock.ValueAt(seconds: 300, severity: 1), 1e-15);
        Assert.Equal(0.6, Math.Exp(shock.ValueAt(seconds: 600, severity: 1)), 1e-15);
        Assert.Equal(Math.Log(0.6) / 8, shock.ValueAt(seconds: 3600, severity: 1), 1e-15);
        Assert.Equal(0.36, Math.Exp(shock.ValueAt(seconds: 600, severity: 2)), 1e-15);
    }

    [Fact]
    public void A_jump_is_permanent_unless_a_recovery_is_stated()
    {
        var shock = new PriceJump(new() { Size = new(0.5), Fall = new(0) });

        Assert.Equal(1.5, Math.Exp(shock.ValueAt(seconds: 0, severity: 1)), 1e-15);
        Assert.Equal(1.5, Math.Exp(shock.ValueAt(seconds: 1e9, severity: 1)), 1e-15);
    }
}
