using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class BridgeRunTests
{
    [Fact]
    public void The_shock_multiplies_withdrawals_for_its_duration()
    {
        var shock = new BridgeRun(new() { Multiple = new(9), For = new(3600) });
        Assert.Equal(9, shock.ValueAt(seconds: 0, severity: 1), 1e-12);
        Assert.Equal(3, shock.ValueAt(seconds: 3599, severity: 0.5), 1e-12);
        Assert.Equal(1, shock.ValueAt(seconds: 3600, severity: 1), 1e-12);
    }
}
