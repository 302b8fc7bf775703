using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/amm.txt.
/// </summary>
public class ConstantProductTests
{
    private static readonly Gen<double> Reserve = Gen.Double[1, 1e9];
    private static readonly Gen<double> Gamma = Gen.Double[0.9, 1];

    [Fact]
    public void Output_equals_the_published_vectors()
    {
        ReferenceCases.Check("A1", ConstantProduct.AmountOut(input: 1, reserveIn: 5, reserveOut: 10, gamma: 0.997)[0]);
        ReferenceCases.Check("A2", ConstantProduct.AmountOut(input: 2, reserveIn: 5, reserveOut: 10, gamma: 0.997)[0]);
        ReferenceCases.Check("A3", ConstantProduct.AmountOut(input: 1, reserveIn: 10, reserveOut: 10, gamma: 0.997)[0]);
        ReferenceCases.Check(
            "A4", ConstantProduct.AmountOut(input: 1, reserveIn: 100, reserveOut: 100, gamma: 0.997)[0]);
        ReferenceCases.Check(
            "A5", ConstantProduct.AmountOut(input: 1, reserveIn: 1000, reserveOut: 1000, gamma: 0.997)[0]);
    }

    [Fact]
    public void Arbitrage_equals_the_published_vector()
    {
        var trade = ConstantProduct.ArbitrageTo(reserveBase: 10.0, reserveQuote: 1000.0, gamma: 0.997, fair: 90.0);
        ReferenceCases.Check("A6", trade.BaseIn[0], trade.QuoteOut[0]);
        Assert.Equal(0.0, trade.QuoteIn[0] + trade.BaseOut[0]);
    }

    [Fact]
    public void Loss_versus_rebalancing_is_an_eighth_of_the_variance()
    {
        ReferenceCases.Check("A34", ArbitrageLoss.LossRate(0.05), ArbitrageLoss.LossRate(0.8));
        Assert.Equal(3.125e-4, ArbitrageLoss.ExpectedLoss(0.05, 1), 1e-7);
    }

    // The volatility is 5 % a day, and a day has 7200 or 43,200 blocks. The fees are 30, 5 and 1 basis points.
    [Fact]
    public void Trade_probability_equals_the_closed_form() => ReferenceCases.Check(
        "A35",
        ArbitrageLoss.TradeProbability(volatility: 0.05, blockRate: 7200, fee: 30e-4),
        ArbitrageLoss.TradeProbability(volatility: 0.05, blockRate: 7200, fee: 5e-4),
        ArbitrageLoss.TradeProbability(volatility: 0.05, blockRate: 7200, fee: 1e-4),
        ArbitrageLoss.TradeProbability(volatility: 0.05, blockRate: 43_200, fee: 30e-4));

    // Milionis et al. (2023) give 0.38110 basis points a day for a daily volatility of 5 %, a fee of 0.3 % and 12 s
    // blocks.
    [Fact]
    public void Arbitrage_rate_equals_the_closed_form() =>
        Assert.Equal(0.38110e-4, ArbitrageLoss.ArbitrageRate(volatility: 0.05, blockRate: 7200, fee: 30e-4), 5e-10);

    [Fact]
    public void Depth_equals_the_closed_form() => ReferenceCases.Check("A37",
        ConstantProduct.BuyDepth(1e7, 0.01), ConstantProduct.SellDepth(1e7, 0.01));

    [Fact]
    public void Impermanent_loss_is_never_a_gain_and_zero_at_the_entry_price()
    {
        Assert.Equal(0, ConstantProduct.ImpermanentLoss(1.0, 1.0)[0]);
        Assert.Equal(0.001134430314141, ConstantProduct.ImpermanentLoss(1.1, 1.1)[0], 1e-15);
        Assert.Equal(0.02020410288673, ConstantProduct.ImpermanentLoss(1.5, 1.5)[0], 1e-14);
        Assert.Equal(0.2, ConstantProduct.ImpermanentLoss(4.0, 4.0)[0], 1e-15);
        Gen.Double[1e-3, 1e3].Sample(r => Assert.True(ConstantProduct.ImpermanentLoss(r, r)[0] is >= 0 and < 1));
    }

    /// <summary>
    /// Selling 1 % of the reserve at a fee of 30 bps gives an average price 1.28 % below the spot price.
    /// </summary>
    [Fact]
    public void A_sale_executes_below_the_spot_price() =>
        Assert.Equal(
            19743.16068794123,
            ConstantProduct.AmountOut(input: 10, reserveIn: 1000, reserveOut: 2e6, gamma: 0.997)[0],
            1e-9);

    [Fact]
    public void Input_and_output_are_inverse() =>
        Gen.Select(Gen.Double[1e-6, 1e6], Reserve, Reserve, Gamma).Sample((input, x, y, gamma) =>
        {
            var recoveredInput = ConstantProduct.AmountIn(
                ConstantProduct.AmountOut(input, x, y, gamma)[0], x, y, gamma)[0];
            Assert.Equal(input, recoveredInput, 1e-9 * input * (1 + input / x));
        });

    [Fact]
    public void The_product_of_reserves_never_falls() =>
        Gen.Select(Gen.Double[0, 1e9], Reserve, Reserve, Gamma).Sample((input, x, y, gamma) =>
        {
            var after = (x + input) * (y - ConstantProduct.AmountOut(input, x, y, gamma)[0]);
            Assert.True(after >= x * y * (1 - 1e-12 * (1 + input / x)), $"{after:R} < {x * y:R}");
        });

    [Fact]
    public void A_larger_order_gets_a_worse_average_price() =>
        Gen.Select(Gen.Double[1, 1e6], Gen.Double[1.001, 10], Reserve, Reserve).Sample((input, factor, x, y) =>
        {
            var small = ConstantProduct.AmountOut(input, x, y, gamma: 0.997)[0] / input;
            var large = ConstantProduct.AmountOut(input * factor, x, y, gamma: 0.997)[0] / (input * factor);
            Assert.True(large <= small);
        });

    [Fact]
    public void Scaling_reserves_and_order_scales_the_output() =>
        Gen.Select(Gen.Double[1e-3, 1e3], Gen.Double[1, 1e6], Reserve, Reserve).Sample((scale, input, x, y) =>
        {
            var output = ConstantProduct.AmountOut(input, x, y, gamma: 0.997)[0];
            Assert.Equal(
                scale * output,
                ConstantProduct.AmountOut(scale * input, scale * x, scale * y, gamma: 0.997)[0],
                1e-13 * scale * output);
        });

    [Fact]
    public void Arbitrage_leaves_the_marginal_price_at_the_fair_price() =>
        Gen.Select(Reserve, Gen.Double[1e-2, 1e2], Gen.Double[0.9, 0.9999], Gen.Double[0.2, 5])
            .Sample((x, spot, gamma, move) =>
            {
                var y = x * spot;
                var fair = spot * move;
                var trade = ConstantProduct.ArbitrageTo(x, y, gamma, fair);
                var quoteIn = trade.QuoteIn[0];
                var baseIn = trade.BaseIn[0];
                if (quoteIn > 0)
                {
                    var marginal = (y + gamma * quoteIn) * (y + gamma * quoteIn) / (x * y) / gamma;
                    Assert.Equal(fair, marginal, 1e-9 * fair);
                }
                else if (baseIn > 0)
                {
                    var marginal = gamma * x * y / ((x + gamma * baseIn) * (x + gamma * baseIn));
                    Assert.Equal(fair, marginal, 1e-9 * fair);
                }
                else
                {
                    Assert.InRange(fair, gamma * spot * (1 - 1e-12), spot / gamma * (1 + 1e-12));
                }
            });

    [Fact]
    public void No_other_trade_size_earns_more_than_the_arbitrage() =>
        Gen.Select(Gen.Double[0.3, 3], Gen.Double[0.5, 1.5], Gen.Double[0.95, 0.9999]).Sample((move, size, gamma) =>
        {
            var trade = ConstantProduct.ArbitrageTo(reserveBase: 1000.0, reserveQuote: 1000.0, gamma, move);
            var quote = trade.QuoteIn[0] * size;
            var baseIn = trade.BaseIn[0] * size;
            var profit = ConstantProduct.AmountOut(quote, reserveIn: 1000, reserveOut: 1000, gamma)[0] * move - quote
                + ConstantProduct.AmountOut(baseIn, reserveIn: 1000, reserveOut: 1000, gamma)[0] - baseIn * move;
            Assert.True(profit <= trade.Profit[0] + 1e-9, $"{profit:R} > {trade.Profit[0]:R}");
        });

    // Without a fee, the arbitrageur earns pool value * (sqrt(move) - 1)^2 / 2. This pool is worth 200.
    [Fact]
    public void Arbitrage_profit_without_fee_is_half_the_squared_move_of_the_root_price() =>
        Gen.Double[0.2, 5].Sample(move =>
        {
            var trade = ConstantProduct.ArbitrageTo(reserveBase: 100.0, reserveQuote: 100.0, gamma: 1.0, move);
            var root = Math.Sqrt(move) - 1;
            Assert.Equal(0.5 * 200 * root * root, trade.Profit[0], 1e-10);
        });

    [Fact]
    public void The_input_for_a_price_multiple_reaches_that_multiple() =>
        Gen.Select(Reserve, Gen.Double[1, 100], Gamma).Sample((reserve, multiple, gamma) =>
        {
            var paid = ConstantProduct.InputToMultiple(reserve, multiple, gamma)[0];
            var after = (reserve + paid) * (reserve + gamma * paid) / (reserve * reserve);
            Assert.Equal(multiple, after, 1e-9 * multiple);
            var quoteIn = ArbitrageLoss.QuoteToMultiple(reserve, multiple, gamma)[0];
            var root = 1 + gamma * quoteIn / reserve;
            Assert.Equal(multiple, root * root, 1e-9 * multiple);
            var sold = ArbitrageLoss.BaseToMultiple(reserve, 1 / multiple, gamma)[0];
            Assert.Equal(quoteIn, sold, 1e-9 * (1 + quoteIn));
        });
}
