using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class SignalTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("signal");

    [Fact]
    public void The_signal_is_the_severity_for_its_duration()
    {
        var shock = new Signal(new() { For = new(600) });

        Assert.Equal(2, shock.ValueAt(seconds: 599, severity: 2));
        Assert.Equal(0, shock.ValueAt(seconds: 600, severity: 2));
        Assert.Equal(1, new Signal(new()).ValueAt(seconds: 1e9, severity: 1));
    }
}
