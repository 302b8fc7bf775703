using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class VolatilityShockTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("volatility");

    [Fact]
    public void The_multiple_applies_for_its_duration_and_then_decays_in_log_terms()
    {
        var shock = new VolatilityShock(new() { Multiple = new(4), For = new(100), HalfLife = new(50) });

        Assert.Equal(4, shock.ValueAt(seconds: 0, severity: 1), 1e-14);
        Assert.Equal(4, shock.ValueAt(seconds: 99, severity: 1), 1e-14);
        Assert.Equal(4, shock.ValueAt(seconds: 100, severity: 1), 1e-14);
        Assert.Equal(2, shock.ValueAt(seconds: 150, severity: 1), 1e-14);
        Assert.Equal(16, shock.ValueAt(seconds: 50, severity: 2), 1e-13);
        Assert.Equal(2, shock.ValueAt(seconds: 50, severity: 0.5), 1e-14);
    }

    [Fact]
    public void A_half_life_of_zero_ends_the_shock_immediately()
    {
        var shock = new VolatilityShock(new() { For = new(100), HalfLife = new(0) });

        Assert.Equal(5.3, shock.ValueAt(seconds: 99.9, severity: 1), 1e-14);
        Assert.Equal(1, shock.ValueAt(seconds: 100, severity: 1));
    }
}
