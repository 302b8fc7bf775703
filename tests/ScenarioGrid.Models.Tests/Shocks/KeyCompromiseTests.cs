using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class KeyCompromiseTests
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(0.1, 3)]
    [InlineData(1.5, 5)]
    public void Only_a_severity_above_one_scales_the_organisations(double severity, double organisations)
    {
        var shock = new KeyCompromise(new() { Organisations = new(3) });
        Assert.Equal(organisations, shock.ValueAt(seconds: 0, severity));
    }
}
