using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class HostTakeoverTests
{
    [Fact]
    public void The_compromise_lasts_for_its_duration_times_the_severity()
    {
        var shock = new HostTakeover(new() { For = new(100) });
        Assert.Equal(1, shock.ValueAt(seconds: 99, severity: 1));
        Assert.Equal(0, shock.ValueAt(seconds: 100, severity: 1));
        Assert.Equal(1, shock.ValueAt(seconds: 100, severity: 2));
    }
}
