using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class PresentValueTests
{
    // The example in the documentation of Excel's NPV function.
    [Fact]
    public void The_present_value_matches_the_NPV_function_of_Excel() =>
        Assert.Equal(1188.4434123352, PresentValue.Compute(0.1, -10_000, 3000, 4200, 6800), 1e-9);

    // The annuity factor is (1 - (1 + rate)^-years) / rate.
    [Theory]
    [InlineData(0.08, 5, 3.99271003708)]
    [InlineData(0.12, 10, 5.65022302841)]
    public void A_constant_annual_flow_matches_the_annuity_factor(double rate, int years, double value) =>
        Assert.Equal(value, PresentValue.Compute(rate, Enumerable.Repeat(1.0, years)), 1e-9);

    // A security control saves 2M per year for five years, and costs 600k per year plus 3M up front.
    [Fact]
    public void The_net_present_value_of_a_control_matches_the_reference() =>
        Assert.Equal(2_307_101.47717, PresentValue.Compute(0.1, Enumerable.Repeat(1.4e6, 5)) - 3e6, 1e-4);
}
