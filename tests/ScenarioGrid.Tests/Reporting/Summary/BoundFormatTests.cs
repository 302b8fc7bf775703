using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Summary;

public sealed class BoundFormatTests
{
    [Theory]
    [InlineData(804_000, true, "$810k")]
    [InlineData(809_000, false, "$800k")]
    [InlineData(800_000, true, "$800k")]
    [InlineData(994_000, true, "$1M")]
    [InlineData(999_000, false, "$990k")]
    [InlineData(-804_000, false, "-$810k")]
    [InlineData(2_951_000, true, "$2.96M")]
    [InlineData(3_049_000, false, "$3.04M")]
    public void A_bound_is_rounded_outwards_but_not_onto_the_limit(double value, bool isUpper, string expected) =>
        Assert.Equal(expected, Figures.FormatBound(value, Usd.Info, isUpper, 3e6));

    [Theory]
    [InlineData(true, "1 in 810k")]
    [InlineData(false, "1 in 820k")]
    public void The_bound_of_a_rare_probability_is_rounded_outwards_too(bool isUpper, string expected) =>
        Assert.Equal(expected, Figures.FormatBound(1 / 815_500.0, Fraction.Info, isUpper));
}
