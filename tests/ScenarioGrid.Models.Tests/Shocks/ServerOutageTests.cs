using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class ServerOutageTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("server-outage");

    [Fact]
    public void The_outage_applies_for_its_duration_and_is_capped_at_all_servers()
    {
        var shock = new ServerOutage(new() { Fraction = new(0.6), For = new(100) });

        Assert.Equal(0.6, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(0.3, shock.ValueAt(seconds: 99, severity: 0.5));
        Assert.Equal(1, shock.ValueAt(seconds: 99, severity: 2));
        Assert.Equal(0, shock.ValueAt(seconds: 100, severity: 1));
    }
}
