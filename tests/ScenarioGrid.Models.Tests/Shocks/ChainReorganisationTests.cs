using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class ChainReorganisationTests
{
    [Fact]
    public void The_depth_is_constant_over_time_and_scales_with_severity()
    {
        var shock = new ChainReorganisation(new() { Blocks = new(24) });
        Assert.Equal([24, 24, 48], new[] { shock.ValueAt(0, 1), shock.ValueAt(1e6, 1), shock.ValueAt(0, 2) });
    }
}
