using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

public class NoiseTraderFlowTests
{
    [Fact]
    public void Trade_sizes_and_their_sum_have_the_moments_of_a_capped_lognormal()
    {
        var flow = new NoiseTraderFlow(reserveQuote: 5e7, median: 1000, value: 1e6);
        var mean = 1e6 / flow.Trades;
        var sum = 0.0;
        var sumOfSquares = 0.0;
        var n = 200_000;
        // Sizes are capped at 5 % of the depth within 1 %, and their log has a standard deviation of 1.5.
        var cap = 0.05 * ConstantProduct.BuyDepth(5e7, 0.01);
        for (var i = 0; i < n; i++)
        {
            var z = Gaussian.Inverse((i + 0.5) / n);
            var size = Math.Min(1000 * LaneMath.Exp(1.5 * z), cap);
            sum += size;
            sumOfSquares += size * size;
        }

        Assert.Equal(sum / n, mean, 1e-4 * mean);
        var trades = 7.0;
        var firstMoment = 0.0;
        var secondMoment = 0.0;
        for (var i = 0; i < n; i++)
        {
            var value = flow.Sum(trades, (i + 0.5) / n, sells: 0, sellUniform: 0.5).Buy[0];
            firstMoment += value / n;
            secondMoment += value * value / n;
        }

        Assert.Equal(trades * mean, firstMoment, 1e-4 * firstMoment);
        Assert.Equal(
            trades * (sumOfSquares / n - mean * mean), secondMoment - firstMoment * firstMoment, 2e-3 * secondMoment);
    }

    [Fact]
    public void Zero_trades_have_zero_value() => Assert.Equal(
        0, new NoiseTraderFlow(reserveQuote: 5e7, median: 1000, value: 1e6).Sum(0.0, 0.5, 0.0, 0.5).Buy[0]);

    [Fact]
    public void Zero_volume_turns_the_flow_off() => Assert.True(new NoiseTraderFlow(5e7, 1000, 0).IsOff);
}
