using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>How far a position may drift before a trade pays for itself.</summary>
public partial class RebalancerTests
{
    /// <summary>Whalley and Wilmott: price 2000, gamma 8.62101001302e-4, cost 0.1 %, aversion 0.01 a dollar, 30 days at
    /// 5 %: independent evaluation. Interest is left out here.</summary>
    [Fact]
    public void The_band_of_an_option_is_that_of_Whalley_and_Wilmott()
    {
        var withInterest = 0.06055512811597 * Math.Exp(0.05 * 30 / 365 / 3);
        Assert.Equal(withInterest, Rebalancer.Edge(0.001, 2000 * 8.62101001302e-4, 0.01 * 2000)[0], 1e-11);
    }

    /// <summary>Independent evaluation: an option of three months without interest, and a position that moves by a
    /// quarter of the price.</summary>
    [Theory]
    [InlineData(0.002, 2.6521455440499815, 100, 0.05953494918288)]
    [InlineData(0.001, 0.25, 2, 0.036056239257685)]
    public void A_position_may_drift_by_so_much(double cost, double bend, double aversion, double expected) =>
        Assert.Equal(expected, Rebalancer.Edge(cost, bend, aversion)[0], 1e-11);

    /// <summary>Half-widths of weights for small costs: independent evaluation.</summary>
    [Theory]
    [InlineData(0.5, 0.001, 1, 0.0454280148208)]
    [InlineData(0.6, 0.003, 2, 0.0506059599181)]
    [InlineData(0.8, 0.0005, 5, 0.01565947056468)]
    [InlineData(0.6, 0.003, 4, 0.04016597700493)]
    public void A_weight_may_drift_by_so_much(double weight, double cost, double aversion, double expected) =>
        Assert.Equal(expected, Rebalancer.Edge(cost, weight * (1 - weight), aversion)[0], 1e-12);

    [Fact]
    public void Nothing_is_left_open_where_trading_is_free_or_nothing_bends() =>
        Assert.Equal((0, 0), (Rebalancer.Edge(0, 2, 10)[0], Rebalancer.Edge(0.001, 0, 10)[0]));
}
