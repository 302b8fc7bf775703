using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

/// <summary>
/// A stock option is priced as a discounted option on its forward, spot * exp((rate - dividend) * years).
/// </summary>
public class Black76Tests
{
    /// <summary>
    /// The values are from E. G. Haug, "The Complete Guide to Option Pricing Formulas" (2007), as used in QuantLib's
    /// tests. Further digits were computed independently.
    /// </summary>
    [Theory]
    [InlineData(1, 60, 65, 0.08, 0, 0.25, 0.30, 2.1333684449162)]
    [InlineData(-1, 100, 95, 0.10, 0.05, 0.5, 0.20, 2.464787646755821)]
    [InlineData(-1, 75, 70, 0.10, 0.05, 0.5, 0.35, 4.086953828635354)]
    [InlineData(1, 42, 40, 0.04, 0.08, 0.75, 0.35, 5.09754771772616)]
    [InlineData(1, 110, 100, 0.10, 0.10, 0.5, 0.35, 15.30859976108044)]
    [InlineData(1, 100, 100, 0.05, 0, 1, 0.20, 10.450583572185567)]
    [InlineData(1, 42, 40, 0.10, 0, 0.5, 0.20, 4.7594223928715)]
    [InlineData(-1, 42, 40, 0.10, 0, 0.5, 0.20, 0.80859937290009)]
    public void Prices_match_the_published_values(
        double sign, double spot, double strike, double rate, double dividend, double years, double volatility,
        double expected)
    {
        var forward = spot * Math.Exp((rate - dividend) * years);
        Assert.Equal(expected, Math.Exp(-rate * years) * Price(sign, forward, strike, volatility, years), 1e-12 * spot);
    }

    [Fact]
    public void The_price_for_a_sum_is_within_1e_13_of_the_forward_or_the_strike() =>
        Gen.Select(Gen.Double[-6, 6], Gen.Double[-14, 2], Gen.Bool).Sample((logMoneyness, logStdDev, isCall) =>
        {
            var forward = Math.Exp(logMoneyness);
            var stdDev = Math.Exp(logStdDev);
            var sign = isCall ? 1 : -1;
            var exact = Black76.Price(forward, 1, logMoneyness, stdDev, sign, out _)[0];

            var fast = Black76.PriceForSum(forward, 1, logMoneyness, stdDev, sign)[0];

            Assert.Equal(exact, fast, 1e-13 * Math.Max(forward, 1));
        }, iter: 20_000);

    /// <summary>The expected values were computed independently with 36 digits.</summary>
    [Theory]
    [InlineData(100, 200, 7.0 / 365, 0.5, 6.57662905529009e-24, 1e-11)]
    [InlineData(100, 100, 1 / 31_536_000.0, 0.8, 0.0056832498478089, 1e-11)]
    [InlineData(100, 400, 10, 3, 99.9995838484536, 1e-13)]
    public void Prices_stay_accurate_far_from_the_money_and_near_expiry(
        double forward, double strike, double years, double volatility, double expected, double relative) =>
        Assert.Equal(expected, Price(1, forward, strike, volatility, years), relative * expected);

    [Fact]
    public void Prices_satisfy_put_call_parity() =>
        Gen.Select(Gen.Double[-2, 2], Gen.Double[0.001, 4]).Sample((log, deviation) =>
        {
            double forward = 100;
            var strike = forward * Math.Exp(-log);
            var call = Black76.Price(forward, strike, log, deviation, 1, out var callDelta)[0];
            var put = Black76.Price(forward, strike, log, deviation, -1, out var putDelta)[0];
            Assert.Equal(forward - strike, call - put, 1e-12 * (forward + strike));
            Assert.Equal(1, callDelta[0] - putDelta[0], 1e-15);
            Assert.True(call >= Math.Max(forward - strike, 0) && put >= Math.Max(strike - forward, 0));
        });

    [Theory]
    [InlineData(1, 90)]
    [InlineData(1, 120)]
    [InlineData(-1, 90)]
    [InlineData(-1, 120)]
    public void Delta_is_the_slope_of_the_price(double sign, double strike)
    {
        const double Step = 1e-3;
        var up = Price(sign, 100 + Step, strike, 0.6, 0.1);
        var down = Price(sign, 100 - Step, strike, 0.6, 0.1);
        var slope = (up - down) / (2 * Step);
        Black76.Price(100, strike, Math.Log(100 / strike), 0.6 * Math.Sqrt(0.1), sign, out var delta);
        Assert.Equal(slope, delta[0], 1e-7);
    }

    private static double Price(double sign, double forward, double strike, double volatility, double years) =>
        Black76.Price(forward, strike, Math.Log(forward / strike), volatility * Math.Sqrt(years), sign, out _)[0];
}
