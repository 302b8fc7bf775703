namespace ScenarioGrid.Models.Tests.References;

public class CumulantsTests
{
    [Fact]
    public void Skewness_and_kurtosis_do_not_depend_on_the_scale() =>
        Gen.Select(Gen.Double[0.1, 10], Gen.Double[-1, 1], Gen.Double[0, 3], Gen.Double[0.1, 10])
            .Sample((second, third, fourth, scale) =>
            {
                var one = new Cumulants(1, second, third, fourth);
                var other = new Cumulants(
                    scale, second * scale * scale, third * scale * scale * scale, fourth * Math.Pow(scale, 4));
                Assert.Equal(one.Skewness, other.Skewness, 1e-9);
                Assert.Equal(one.ExcessKurtosis, other.ExcessKurtosis, 1e-9);
            });

    [Fact]
    public void Skewness_is_undefined_without_variance() =>
        Assert.True(double.IsNaN(new Cumulants(1, 0, 0, 0).Skewness));
}
