using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class ReserveLossTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("reserve-loss");

    [Fact]
    public void The_loss_applies_for_its_duration_and_is_capped_at_the_whole_reserve()
    {
        var shock = new ReserveLoss(new() { Fraction = new(0.6), For = new(100) });

        Assert.Equal(0.6, shock.ValueAt(seconds: 99, severity: 1));
        Assert.Equal(1, shock.ValueAt(seconds: 99, severity: 2));
        Assert.Equal(0, shock.ValueAt(seconds: 100, severity: 1));
    }
}
