using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class OracleErrorTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("oracle-error");

    [Fact]
    public void The_error_lasts_for_its_duration_and_severity_scales_its_logarithm()
    {
        var shock = new OracleError(new() { Size = new(-0.2), For = new(600) });

        Assert.Equal(0.8, shock.ValueAt(seconds: 599, severity: 1), 1e-15);
        Assert.Equal(0.64, shock.ValueAt(seconds: 0, severity: 2), 1e-15);
        Assert.Equal(1, shock.ValueAt(seconds: 600, severity: 2));
    }
}
