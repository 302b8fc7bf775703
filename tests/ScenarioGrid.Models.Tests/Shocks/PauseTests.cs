using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class PauseTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("pause");

    [Fact]
    public void The_pause_lasts_for_its_duration_times_the_severity()
    {
        var shock = new Pause(new() { For = new(600) });

        Assert.Equal(1, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(1, shock.ValueAt(seconds: 599, severity: 1));
        Assert.Equal(0, shock.ValueAt(seconds: 600, severity: 1));
        Assert.Equal(1, shock.ValueAt(seconds: 1199, severity: 2));
        Assert.Equal(0, shock.ValueAt(seconds: 0, severity: 0));
    }
}
