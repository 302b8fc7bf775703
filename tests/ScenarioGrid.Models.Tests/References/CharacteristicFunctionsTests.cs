namespace ScenarioGrid.Models.Tests.References;

public class CharacteristicFunctionsTests
{
    private static readonly Func<ComplexNumber, ComplexNumber>[] Models =
    [
        z => CharacteristicFunctions.Merton(
            z, years: 0.3, volatility: 0.7, intensity: 12, mean: -0.03, deviation: 0.07),
        z => CharacteristicFunctions.Kou(
            z, years: 0.3, volatility: 0.7, intensity: 15, upShare: 0.4, upRate: 20, downRate: 15),
        z => CharacteristicFunctions.Heston(
            z, years: 0.3, variance: 0.64, reversion: 3, mean: 0.7, volatility: 1.5, correlation: -0.3),
    ];

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void The_function_is_1_at_0_and_the_expected_price_is_the_forward(int model)
    {
        foreach (var z in new[] { new ComplexNumber(0, 0), new ComplexNumber(0, -1) })
        {
            var one = Models[model](z);
            Assert.Equal(1, one.Real, 1e-13);
            Assert.Equal(0, one.Imaginary, 1e-13);
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void The_function_is_bounded_by_1_and_conjugate_symmetric(int model) => Gen.Double[0, 200].Sample(u =>
    {
        var right = Models[model](u);
        var left = Models[model](-u);
        Assert.True(right.ModulusSquared <= 1 + 1e-13);
        Assert.Equal(right.Real, left.Real, 1e-13);
        Assert.Equal(right.Imaginary, -left.Imaginary, 1e-13);
    });

    [Fact]
    public void Heston_with_nearly_constant_variance_approximates_a_diffusion() => Gen.Double[0, 20].Sample(u =>
    {
        var heston = CharacteristicFunctions.Heston(
            u, years: 0.5, variance: 0.49, reversion: 2, mean: 0.49, volatility: 1e-4, correlation: -0.3);
        var diffusion = CharacteristicFunctions.Merton(
            u, years: 0.5, volatility: 0.7, intensity: 0, mean: 0, deviation: 0);
        Assert.Equal(diffusion.Real, heston.Real, 1e-4);
        Assert.Equal(diffusion.Imaginary, heston.Imaginary, 1e-4);
    });

    [Fact]
    public void The_expansion_of_the_log_at_0_gives_the_cumulants()
    {
        // The terms of the log are the cumulants times (i * u)^n / n!, for n from 1 to 4.
        const double u = 0.05;
        var kou = KouCumulants.Compute(
            years: 0.3, drift: 0, volatility: 0.7, intensity: 15, upShare: 0.4, upRate: 20, downRate: 15);
        var log = ComplexNumber.Log(Models[1](u));
        Assert.Equal(u * kou.First - u * u * u * kou.Third / 6, log.Imaginary, 1e-9);
        Assert.Equal(-u * u * kou.Second / 2 + u * u * u * u * kou.Fourth / 24, log.Real, 1e-9);
    }
}
