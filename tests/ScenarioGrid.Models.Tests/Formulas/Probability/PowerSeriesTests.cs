using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class PowerSeriesTests
{
    [Fact]
    public void The_series_matches_the_power_function() =>
        Gen.Select(Gen.Double[-2, 0], Gen.Double[-0.125, 0.125]).Sample((exponent, z) =>
        {
            var expected = LaneMath.Pow(1 + z, exponent);
            Assert.Equal(
                expected, PowerSeries.Evaluate(PowerSeries.ComputeCoefficients(exponent), z)[0], 1e-13 * expected);
        });
}
