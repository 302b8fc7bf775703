using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class ExchangeRateJumpTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("exchange-rate-jump");

    [Fact]
    public void The_change_is_permanent_and_severity_scales_its_logarithm()
    {
        var shock = new ExchangeRateJump(new() { Size = new(0.5) });

        Assert.Equal(1.5, shock.ValueAt(seconds: 0, severity: 1), 1e-15);
        Assert.Equal(2.25, shock.ValueAt(seconds: 1e8, severity: 2), 1e-14);
    }
}
