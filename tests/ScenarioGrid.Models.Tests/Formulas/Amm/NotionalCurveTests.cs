using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

public class NotionalCurveTests
{
    // Pendle, AMM white paper, "Comparison with other AMMs": 1.09, 1.20 in two years 8.7226; 1.04, 1.07 in one 54.93;
    // 100, 200 in a quarter 1.0161.
    [Theory]
    [InlineData(1.09, 1.20, 2, 8.72260649995)]
    [InlineData(1.04, 1.07, 1, 54.9306144334)]
    [InlineData(100, 200, 0.25, 1.01616208585)]
    public void The_root_is_the_one_of_the_white_paper(double expected, double highest, double years, double scalar)
    {
        var root = NotionalCurve.RootFor(Math.Pow(expected, years), Math.Pow(highest, years), years)[0];

        Assert.Equal(scalar, root / years, 1e-11 * scalar);
    }

    // The same page: 102,936 tokens move a pool of a million dollars from 9 to 11 % two years before maturity, and
    // 136.6 one of a thousand from 4 to 5 % a year before it.
    [Theory]
    [InlineData(1e6, 1.09, 1.11, 2, 8.72260649995, 102_936.458448)]
    [InlineData(1e3, 1.04, 1.05, 1, 54.9306144334, 136.601549083)]
    public void Trades_that_move_the_yield_are_as_large_as_in_the_white_paper(
        double value, double from, double to, double years, double scalar, double sold)
    {
        var exchange = Math.Pow(from, years);
        var each = value / (1 + 1 / exchange);
        var curve = new NotionalCurve(each, each, Math.Log(from), years, scalar * years);

        Assert.Equal(sold, curve.SoldAt(Math.Pow(to, years))[0], 1e-10 * sold);
    }

    [Fact]
    public void Time_that_passes_without_a_trade_leaves_the_yield_where_it_is()
    {
        foreach (var years in new[] { 1.0, 0.5, 0.1, 0.003 })
        {
            var curve = new NotionalCurve(700, 400, 0.12, years, 40);
            Assert.Equal(Math.Exp(0.12 * years), curve.ExchangeFor(0)[0], 1e-14);
        }
    }

    [Fact]
    public void What_is_bought_costs_what_was_paid() => Gen.Select(
        Gen.Double[0.01, 0.95], Gen.Double[0, 1], Gen.Double[0.003, 2], Gen.Double[1, 300]).Sample(
        (share, part, years, root) =>
        {
            var curve = new NotionalCurve(1e6 * share, 1e6 * (1 - share), 0.1, years, root);
            var most = Math.Max(-curve.SoldAt(1)[0], 0);
            var wanted = part * most;
            var paid = wanted / curve.ExchangeFor(-wanted)[0];
            Assert.Equal(wanted, curve.BoughtFor(paid, most)[0], 1e-8 * most);
        });

    [Fact]
    public void Many_small_trades_end_where_the_curve_says()
    {
        var curve = new NotionalCurve(5e5, 5e5, 0.1, 0.5, 40);
        var target = Math.Exp(0.15 * 0.5);
        var (sold, price) = curve.MoveTo(target);
        var small = curve;
        var paid = 0.0;
        for (var k = 0; k < 1000; k++)
        {
            var each = sold[0] / 1000;
            var got = each / small.ExchangeFor(each)[0];
            small.Trade(each, got);
            paid += got;
        }

        // Each of them sets the anchor anew, by what the pool holds then.
        Assert.Equal(0.15, small.Rate[0], 2e-4);
        Assert.Equal(paid, (sold * price)[0], 2e-3 * paid);
        curve.Trade(sold, sold * price);
        Assert.Equal(0.15, curve.Rate[0], 1e-12);
    }
}
