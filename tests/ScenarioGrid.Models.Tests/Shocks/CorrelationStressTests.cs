using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class CorrelationStressTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("correlation");

    [Fact]
    public void The_weight_applies_for_its_duration_and_is_capped_at_1()
    {
        var shock = new CorrelationStress(new() { Weight = new(0.6), For = new(100) });

        Assert.Equal(0.6, shock.ValueAt(seconds: 99, severity: 1));
        Assert.Equal(1, shock.ValueAt(seconds: 99, severity: 2));
        Assert.Equal(0, shock.ValueAt(seconds: 100, severity: 1));
    }

    /// <summary>
    /// The correlation of hourly ETH and BTC returns is 0.837 over all days and 0.8654 on BTC's worst 5 % of days.
    /// </summary>
    [Fact]
    public void The_default_raises_the_normal_correlation_to_that_of_the_worst_days()
    {
        var weight = new CorrelationStress(new()).ValueAt(seconds: 0, severity: 1);

        Assert.Equal(0.8654, (1 - weight) * 0.837 + weight, 1e-3);
    }
}
