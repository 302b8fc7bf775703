using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class ChainReorganisationTests
{
    [Fact]
    public void The_depth_is_constant_over_time_and_scales_with_severity()
    {
        var shock = new ChainReorganisation(new() { Blocks = new(24) });
        Assert.Equal(24, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(24, shock.ValueAt(seconds: 1e6, severity: 1));
        Assert.Equal(48, shock.ValueAt(seconds: 0, severity: 2));
    }
}
