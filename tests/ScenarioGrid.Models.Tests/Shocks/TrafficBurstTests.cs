using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class TrafficBurstTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("traffic-burst");

    [Fact]
    public void Traffic_rises_during_the_ramp_and_returns_to_normal_after_the_duration()
    {
        var shock = new TrafficBurst(new() { Multiple = new(9), Ramp = new(100), For = new(1000) });

        Assert.Equal(1, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(3, shock.ValueAt(seconds: 50, severity: 1), 1e-14);
        Assert.Equal(9, shock.ValueAt(seconds: 999, severity: 1), 1e-14);
        Assert.Equal(81, shock.ValueAt(seconds: 999, severity: 2), 1e-12);
        Assert.Equal(1, shock.ValueAt(seconds: 1000, severity: 1));
    }
}
