using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class ContinuousRankedProbabilityScoreTests
{
    private static readonly ContinuousRankedProbabilityScore Score = new();

    [Fact]
    public void The_score_and_its_standard_error_equal_their_definitions_over_all_pairs() =>
        Gen.Int[-20, 20].Select(value => 0.5 * value).Array[2, 60].Sample(errors =>
        {
            var distances = Array.ConvertAll(errors, x => errors.Average(y => Math.Abs(x - y)));
            var influences = errors.Zip(distances, (x, distance) => Math.Abs(x) - distance).ToList();
            var variance = influences.Average(influence => Math.Pow(influence - influences.Average(), 2));

            var estimate = Score.Evaluate(new Sample(errors));

            Assert.Equal(errors.Average(Math.Abs) - distances.Average() / 2, estimate.Value, 1e-12);
            Assert.Equal(Math.Sqrt(variance / (errors.Length - 1)), estimate.StandardError, 1e-9);
        });

    [Fact]
    public void A_standard_normal_forecast_of_its_mean_has_the_published_score()
    {
        // Gneiting and Raftery (2007), section 4.2: 2 * phi(0) - 1 / sqrt(pi).
        double[] errors = [.. Enumerable.Range(0, 10_000).Select(i => Gaussian.Inverse((i + 0.5) / 10_000))];

        Assert.Equal((Math.Sqrt(2) - 1) / Math.Sqrt(Math.PI), Score.Evaluate(new Sample(errors)).Value, 1e-6);
    }
}
