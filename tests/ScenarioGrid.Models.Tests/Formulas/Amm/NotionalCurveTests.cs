using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

public class NotionalCurveTests
{
    // From Pendle's AMM white paper, "Comparison with other AMMs". Annual growth factors of 1.09 and 1.20 over two
    // years give 8.7226, 1.04 and 1.07 over one year give 54.93, and 100 and 200 over a quarter give 1.0161.
    [Theory]
    [InlineData(1.09, 1.20, 2, 8.72260649995)]
    [InlineData(1.04, 1.07, 1, 54.9306144334)]
    [InlineData(100, 200, 0.25, 1.01616208585)]
    public void The_scalar_root_matches_the_white_paper(double expected, double highest, double years, double scalar)
    {
        var root = NotionalCurve.ComputeScalarRoot(Math.Pow(expected, years), Math.Pow(highest, years), years)[0];

        Assert.Equal(scalar, root / years, 1e-11 * scalar);
    }

    // From the same page. Two years before maturity, 102,936 tokens move a pool of a million dollars from 9 to 11 %.
    // One year before maturity, 136.6 tokens move a pool of a thousand dollars from 4 to 5 %.
    [Theory]
    [InlineData(1e6, 1.09, 1.11, 2, 8.72260649995, 102_936.458448)]
    [InlineData(1e3, 1.04, 1.05, 1, 54.9306144334, 136.601549083)]
    public void Trades_that_move_the_yield_are_as_large_as_in_the_white_paper(
        double value, double from, double to, double years, double scalar, double sold)
    {
        var exchange = Math.Pow(from, years);
        var reserve = value / (1 + 1 / exchange);
        var curve = new NotionalCurve(reserve, reserve, Math.Log(from), years, scalar * years);

        Assert.Equal(sold, curve.SoldAt(Math.Pow(to, years))[0], 1e-10 * sold);
    }

    [Fact]
    public void The_yield_is_constant_while_time_passes_without_trades()
    {
        foreach (var years in new[] { 1.0, 0.5, 0.1, 0.003 })
        {
            var curve = new NotionalCurve(tokens: 700, asset: 400, rate: 0.12, years, scalarRoot: 40);
            Assert.Equal(Math.Exp(0.12 * years), curve.ExchangeRateFor(0)[0], 1e-14);
        }
    }

    [Fact]
    public void The_amount_bought_for_a_payment_inverts_the_cost_of_that_amount() => Gen.Select(
        Gen.Double[0.01, 0.95], Gen.Double[0, 1], Gen.Double[0.003, 2], Gen.Double[1, 300]).Sample(
        (share, part, years, root) =>
        {
            var curve = new NotionalCurve(1e6 * share, 1e6 * (1 - share), rate: 0.1, years, root);
            var maxTokens = Math.Max(-curve.SoldAt(1)[0], 0);
            var wanted = part * maxTokens;
            var paid = wanted / curve.ExchangeRateFor(-wanted)[0];
            Assert.Equal(wanted, curve.BoughtFor(paid, maxTokens)[0], 1e-8 * maxTokens);
        });

    [Fact]
    public void Many_small_trades_match_the_closed_form()
    {
        var curve = new NotionalCurve(tokens: 5e5, asset: 5e5, rate: 0.1, years: 0.5, scalarRoot: 40);
        var target = Math.Exp(0.15 * 0.5);
        var (sold, price) = curve.MoveTo(target);
        var stepwise = curve;
        var paid = 0.0;
        for (var k = 0; k < 1000; k++)
        {
            var tradeSize = sold[0] / 1000;
            var received = tradeSize / stepwise.ExchangeRateFor(tradeSize)[0];
            stepwise.Trade(tradeSize, received);
            paid += received;
        }

        // Each trade recomputes the anchor from the pool's current balances.
        Assert.Equal(0.15, stepwise.Rate[0], 2e-4);
        Assert.Equal(paid, (sold * price)[0], 2e-3 * paid);
        curve.Trade(sold, sold * price);
        Assert.Equal(0.15, curve.Rate[0], 1e-12);
    }
}
