using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

public class RealisedVarianceTests
{
    [Theory]
    [InlineData(12)]
    [InlineData(225)]
    [InlineData(300)]
    [InlineData(1800)]
    public void A_steady_fall_gives_the_variance_of_its_five_minute_returns_at_any_tick(double seconds)
    {
        const double Rate = -1e-4;
        var estimator = new RealisedVariance();
        var harness = estimator.CreateHarness(seconds);
        Vec variance = 0;
        for (var tick = 0; tick < 3600 / seconds; tick++)
        {
            estimator.Begin(harness.Tick, interval: 300, halfLife: 3600);
            variance = estimator.Add(0, Rate * seconds, jump: 0, diffusionVariance: 0);
            harness.Step();
        }

        // After one half-life, the average has half of its final value.
        Assert.Equal(0.5 * Rate * Rate * 300 * Tick.SecondsPerYear, variance[0], 1e-9);
    }

    [Fact]
    public void A_jump_in_a_long_tick_is_not_divided_among_the_intervals()
    {
        var estimator = new RealisedVariance();
        estimator.Begin(estimator.CreateHarness(3600).Tick, interval: 300, halfLife: 3600);

        Assert.Equal(0.5 * 0.01 * 8760, estimator.Add(0, -0.1, jump: -0.1, diffusionVariance: 0)[0], 1e-9);
    }
}
