using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

public class RateLimitedLossTests
{
    /// <summary>The expected values come from an independent evaluation of the closed form.</summary>
    [Theory]
    [InlineData(5e6, 1e7 / 86_400, 1_800, 600, 5_277_777.77778)]
    [InlineData(1e6, 50, 3_600, 300, 1_195_000.0)]
    public void The_mean_loss_matches_the_closed_form(
        double burst, double rate, double detection, double response, double expected) =>
        Reference.AssertClose(expected, RateLimitedLoss.Mean(1e8, burst, rate, detection, response), 1e-12);

    [Fact]
    public void The_mean_is_the_average_of_the_loss_over_exponential_detection_times() =>
        Gen.Select(Gen.Double[1e5, 1e6], Gen.Double[0, 1e5], Gen.Double[1, 500], Gen.Double[0, 500]).Sample(
            (value, burst, rate, response) =>
            {
                // Midpoint rule over the quantiles of the detection time.
                const int Points = 20_000;
                var sum = 0.0;
                for (var i = 0; i < Points; i++)
                {
                    var detection = -1_800 * LaneMath.Log((i + 0.5) / Points);
                    sum += RateLimitedLoss.Loss(value, burst, rate, detection, response);
                }

                Reference.AssertClose(
                    sum / Points, RateLimitedLoss.Mean(value, burst, rate, 1_800, response), 1e-4);
            }, iter: 50);

    [Fact]
    public void The_mean_lies_between_the_certain_loss_and_the_exposed_value() =>
        Gen.Select(Gen.Double[0, 1e6], Gen.Double[0, 1e6], Gen.Double[0, 500], Gen.Double[0, 5_000]).Sample(
            (value, burst, rate, detection) =>
            {
                var mean = RateLimitedLoss.Mean(value, burst, rate, detection, 60);
                Assert.InRange(mean, Math.Min(value, burst + 60 * rate) * (1 - 1e-15), value * (1 + 1e-15));
            });
}
