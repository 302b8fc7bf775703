using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class BridgeRunTests
{
    [Fact]
    public void The_shock_multiplies_withdrawals_for_its_duration()
    {
        var shock = new BridgeRun(new() { Multiple = new(9), For = new(3600) });
        Assert.Equal([9, 3, 1], new[] { shock.ValueAt(0, 1), shock.ValueAt(3599, 0.5), shock.ValueAt(3600, 1) },
            (a, b) =>
            Math.Abs(a - b) < 1e-12);
    }
}
