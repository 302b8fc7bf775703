using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/amm.txt.
/// </summary>
public class WeightedPoolTests
{
    private static readonly Gen<double> Reserve = Gen.Double[1, 1e9];
    private static readonly Gen<double> Weight = Gen.Double[0.05, 0.95];

    [Fact]
    public void Invariants_equal_the_published_vectors() => ReferenceCases.Check("A24",
        WeightedInvariant.Compute([10, 12], [0.3, 0.7]), WeightedInvariant.Compute([10, 12, 14], [0.3, 0.2, 0.5]));

    [Fact]
    public void Output_and_input_equal_the_published_vectors() => ReferenceCases.Check("A25",
        WeightedPool.AmountOut(15, 100, 100, 50.0 / 40, 1)[0], WeightedPool.AmountIn(15, 100, 100, 50.0 / 40, 1)[0]);

    [Fact]
    public void Equal_weights_give_a_constant_product_pool() =>
        Gen.Select(Gen.Double[1e-6, 1e9], Reserve, Reserve, Gen.Double[0.9, 1]).Sample((input, x, y, gamma) =>
        {
            var expected = ConstantProduct.AmountOut(input, x, y, gamma)[0];
            Assert.Equal(expected, WeightedPool.AmountOut(input, x, y, 1, gamma)[0], 1e-12 * expected);
            Assert.Equal(y / x, WeightedPool.Spot(x, y, 0.5)[0], 1e-14 * y / x);
        });

    [Fact]
    public void Input_and_output_are_inverse() =>
        Gen.Select(Gen.Double[1e-6, 2], Reserve, Reserve, Weight).Sample((share, x, y, w) =>
        {
            var power = w / (1 - w);
            var recoveredInput = WeightedPool.AmountIn(
                WeightedPool.AmountOut(share * x, x, y, power, 0.997)[0], x, y, power, 0.997)[0];
            Assert.Equal(share * x, recoveredInput, 1e-7 * share * x);
        });

    [Fact]
    public void The_invariant_never_falls() =>
        Gen.Select(Gen.Double[0, 3], Reserve, Reserve, Weight, Gen.Double[0.9, 1]).Sample((share, x, y, w, gamma) =>
        {
            var outgoing = WeightedPool.AmountOut(share * x, x, y, w / (1 - w), gamma)[0];
            var before = WeightedInvariant.Compute([x, y], [w, 1 - w]);

            // The smaller the remaining reserve, the larger its relative rounding error.
            var rounding = 1e-13 + 1e-15 * y / (y - outgoing);
            Assert.True(
                WeightedInvariant.Compute([x * (1 + share), y - outgoing], [w, 1 - w]) >= before * (1 - rounding));
        });

    [Fact]
    public void Scaling_reserves_and_order_scales_the_output() =>
        Gen.Select(Gen.Double[1e-3, 1e3], Gen.Double[1, 1e6], Reserve, Weight).Sample((c, input, x, w) =>
        {
            var output = WeightedPool.AmountOut(input, x, 2 * x, w / (1 - w), 0.997)[0];
            var scaled = WeightedPool.AmountOut(c * input, c * x, 2 * c * x, w / (1 - w), 0.997)[0];
            Assert.Equal(c * output, scaled, 1e-12 * c * output);
        });

    [Fact]
    public void Arbitrage_with_equal_weights_is_that_of_the_constant_product() =>
        Gen.Select(Gen.Double[0.2, 5], Gen.Double[0.9, 0.9999]).Sample((move, gamma) =>
        {
            var expected = ConstantProduct.ArbitrageTo(reserveBase: 1000.0, reserveQuote: 3000.0, gamma, 3 * move);
            var trade = WeightedPool.ArbitrageTo(
                reserveBase: 1000.0, reserveQuote: 3000.0, weightBase: 0.5, gamma, 3 * move);
            Assert.Equal(expected.QuoteIn[0], trade.QuoteIn[0], 1e-9);
            Assert.Equal(expected.BaseIn[0], trade.BaseIn[0], 1e-9);
            Assert.Equal(expected.Profit[0], trade.Profit[0], 1e-9);
        });

    // The expected input follows geom_arb_delta in CFMMRouter.jl, where eta is the ratio of the weights.
    [Fact]
    public void Arbitrage_matches_the_formula_of_CFMMRouter() =>
        Gen.Select(Gen.Double[0.1, 10], Weight, Gen.Double[0.9, 1]).Sample((fair, w, gamma) =>
        {
            const double Coins = 100;
            const double Quote = 300;
            var eta = (1 - w) / w;
            var newQuote = Math.Pow(gamma * fair * eta * Coins * Math.Pow(Quote, eta), 1 / (eta + 1));
            var quoteIn = Math.Max((newQuote - Quote) / gamma, 0);
            var trade = WeightedPool.ArbitrageTo(Coins, Quote, w, gamma, fair);
            Assert.Equal(quoteIn, trade.QuoteIn[0], 1e-9 * (1 + quoteIn));

            // At the edge of the no-arbitrage band, the trade is only a rounding error.
            Assert.InRange(trade.Profit[0], -1e-15 * (Quote + Coins * fair), double.PositiveInfinity);
        });

    [Fact]
    public void No_other_trade_size_earns_more_than_the_arbitrage() =>
        Gen.Select(Gen.Double[0.3, 3], Gen.Double[0.5, 1.5], Weight).Sample((fair, size, w) =>
        {
            var trade = WeightedPool.ArbitrageTo(reserveBase: 1000.0, reserveQuote: 1000.0, w, gamma: 0.997, fair);
            var quote = trade.QuoteIn[0] * size;
            var baseIn = trade.BaseIn[0] * size;
            var profit = WeightedPool.AmountOut(quote, 1000, 1000, (1 - w) / w, 0.997)[0] * fair - quote
                + WeightedPool.AmountOut(baseIn, 1000, 1000, w / (1 - w), 0.997)[0] - baseIn * fair;
            Assert.True(profit <= trade.Profit[0] + 1e-9, $"{profit:R} > {trade.Profit[0]:R}");
        });

    [Fact]
    public void Impermanent_loss_matches_the_constant_product_at_equal_weights_and_is_lower_at_80_20() =>
        Gen.Double[1e-3, 1e3].Sample(ratio =>
        {
            var even = ConstantProduct.ImpermanentLoss(ratio, ratio)[0];
            Assert.Equal(even, WeightedPool.ImpermanentLoss(ratio, ratio, 0.5)[0], 1e-12);

            // The exception is a collapse of the base price, because the 80/20 pool holds more of the base.
            var worst = ratio > 0.2 ? even : 1;
            Assert.InRange(WeightedPool.ImpermanentLoss(ratio, ratio, 0.8)[0], -1e-12, worst + 1e-12);
            Assert.Equal(ArbitrageLoss.LossRate(ratio), WeightedPool.LossRate(ratio, 0.5)[0], 1e-9 * ratio * ratio);
        });

    [Fact]
    public void Empty_pools_and_invalid_weights_are_rejected()
    {
        Assert.Contains("balance 1 is 0", Assert.Throws<ArgumentException>(
            () => WeightedInvariant.Compute([1, 0], [0.5, 0.5])).Message, StringComparison.Ordinal);
        Assert.Contains("sum to 0.9", Assert.Throws<ArgumentException>(
            () => WeightedInvariant.Compute([1, 1], [0.5, 0.4])).Message, StringComparison.Ordinal);
    }
}
