using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class WhipsawShockTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("whipsaw");

    [Fact]
    public void The_added_volatility_applies_for_its_duration_and_then_decays()
    {
        var shock = new WhipsawShock(new() { Volatility = new(4), For = new(100), HalfLife = new(50) });

        Assert.Equal(4, shock.ValueAt(seconds: 99, severity: 1), 1e-14);
        Assert.Equal(8, shock.ValueAt(seconds: 99, severity: 2), 1e-14);
        Assert.Equal(2, shock.ValueAt(seconds: 150, severity: 1), 1e-14);
    }
}
