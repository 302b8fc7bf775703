using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Tests.Portfolios.Parts;

/// <summary>Tests of the width of the optimal no-trade band.</summary>
public partial class RebalancerTests
{
    /// <summary>
    /// The expected value is an independent evaluation of Whalley and Wilmott's formula, with price 2000, gamma
    /// 8.62101001302e-4, cost 0.1 %, risk aversion 0.01 per dollar and 30 days at 5 % interest. The model ignores
    /// interest, so the test removes it from the expected value.
    /// </summary>
    [Fact]
    public void The_band_for_an_option_hedge_matches_Whalley_and_Wilmott()
    {
        var withInterest = 0.06055512811597 * Math.Exp(0.05 * 30 / 365 / 3);
        Assert.Equal(withInterest, Rebalancer.OptimalBandWidth(0.001, 2000 * 8.62101001302e-4, 0.01 * 2000)[0], 1e-11);
    }

    /// <summary>
    /// The expected values were computed independently, for a three-month option without interest and for a position
    /// with a price sensitivity of one quarter.
    /// </summary>
    [Theory]
    [InlineData(0.002, 2.6521455440499815, 100, 0.05953494918288)]
    [InlineData(0.001, 0.25, 2, 0.036056239257685)]
    public void The_band_for_a_position_matches_reference_values(
        double cost, double sensitivity, double aversion, double expected) =>
        Assert.Equal(expected, Rebalancer.OptimalBandWidth(cost, sensitivity, aversion)[0], 1e-11);

    /// <summary>The expected half-widths, for small costs, were computed independently.</summary>
    [Theory]
    [InlineData(0.5, 0.001, 1, 0.0454280148208)]
    [InlineData(0.6, 0.003, 2, 0.0506059599181)]
    [InlineData(0.8, 0.0005, 5, 0.01565947056468)]
    [InlineData(0.6, 0.003, 4, 0.04016597700493)]
    public void The_band_for_a_portfolio_weight_matches_reference_values(
        double weight, double cost, double aversion, double expected) =>
        Assert.Equal(expected, Rebalancer.OptimalBandWidth(cost, weight * (1 - weight), aversion)[0], 1e-12);

    [Fact]
    public void The_band_has_zero_width_without_costs_or_price_sensitivity() =>
        Assert.Equal((0, 0), (Rebalancer.OptimalBandWidth(0, 2, 10)[0], Rebalancer.OptimalBandWidth(0.001, 0, 10)[0]));
}
