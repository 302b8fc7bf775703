using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Tests.Markets;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class HestonOptionTests
{
    private const double Month = 30 / 365.0;

    /// <summary>
    /// The values are A. Lewis's 50-digit results, as used in QuantLib's tests. The spot is 100, the interest rate 1 %,
    /// the yield 2 % and the expiry one year.
    /// </summary>
    [Theory]
    [InlineData(-1, 80, 7.958878113256768)]
    [InlineData(1, 80, 26.774758743998854)]
    [InlineData(1, 100, 16.070154917028834)]
    [InlineData(-1, 120, 29.811026202682472)]
    [InlineData(1, 120, 9.024913483457836)]
    public void Prices_match_the_reference_values_of_Lewis(double sign, double strike, double expected)
    {
        var heston = new HestonParameters(Speed: 4, Mean: 0.25, Volatility: 1, Correlation: -0.5);
        var price = Price(sign, strike, years: 1, variance: 0.04, heston, rate: 0.01, yield: 0.02);
        Assert.Equal(expected, price, 1e-13);
    }

    /// <summary>
    /// These cases have long expiries or a variance that often touches 0. They are from QuantLib's tests, C. Kahl and
    /// P. Jaeckel (2005), and F. Fang and C. Oosterlee (2008). Further digits were computed independently.
    /// </summary>
    [Theory]
    [InlineData(-1, 100, 1, 0.1, 4, 0.05, 0.4, -0.75, 0.05, 0.075, 10.147041515497241)]
    [InlineData(1, 120, 1, 0.1, 4, 0.22, 1.8, -0.75, 0.15, 0.07, 9.3644105884260209)]
    [InlineData(1, 200, 10, 0.16, 1, 0.16, 2, -0.8, 0, 0, 4.95211472087976)]
    [InlineData(1, 100, 10, 0.0175, 1.5768, 0.0398, 0.5751, -0.5711, 0, 0, 22.3189457911545)]
    [InlineData(1, 100, 1, 0.0175, 1.5768, 0.0398, 0.5751, -0.5711, 0, 0, 5.78515543437619)]
    public void Prices_are_accurate_for_numerically_difficult_parameters(
        double sign, double strike, double years, double variance, double speed, double mean,
        double volatility, double correlation, double rate, double yield, double expected)
    {
        var price = Price(sign, strike, years, variance, new(speed, mean, volatility, correlation), rate, yield);
        Assert.Equal(expected, price, 1e-13 * 100);
    }

    /// <summary>
    /// This case from QuantLib's tests has jumps and an almost deterministic variance. QuantLib's own engines lose five
    /// digits to rounding on it.
    /// </summary>
    [Fact]
    public void A_tiny_volatility_of_variance_causes_no_loss_of_precision()
    {
        var option = new HestonOption(
            years: 1, new(0.5, 0.0433, 1e-4, 0), intensity: 2, new NormalJumps(-0.2, 0.2), minVariance: 0.0433);
        var value = option.Price(100 * Math.Exp(0.06), 95, 0.0433, -1)[0] * Math.Exp(-0.1);
        Assert.Equal(10.810986965147952, value, 1e-12);
    }

    /// <summary>
    /// The prices and their implied volatilities were computed independently from Merton's series with 36 digits.
    /// </summary>
    [Theory]
    [InlineData(-1, 60, 0.0997809773246264, 0.8250178191824)]
    [InlineData(1, 100, 8.35890575826877, 0.7321868517579)]
    [InlineData(1, 120, 2.33205807476214, 0.7197876611474)]
    [InlineData(1, 160, 0.109352926431826, 0.7268299404879)]
    public void Jumps_produce_a_volatility_smile(double sign, double strike, double expected, double volatility)
    {
        var option = new HestonOption(
            Month, Constant(0.6), intensity: 12, new NormalJumps(-0.05, 0.12), minVariance: 0.36);
        var price = option.Price(100, strike, 0.36, sign)[0];
        Assert.Equal(expected, price, 1e-12);
        var stdDev = ImpliedVolatility.ComputeStdDev(price, 100, strike, sign)[0];
        Assert.Equal(volatility, stdDev / Math.Sqrt(Month), 1e-11);
    }

    [Fact]
    public void Prices_with_constant_variance_match_the_Merton_series()
    {
        var cases = Gen.Select(Gen.Double[-6, 6], Gen.Double[0.005, 1], Gen.Double[0.2, 1.5], Gen.Double[0, 50],
            Gen.Double[-0.1, 0.1], Gen.Double[0, 0.2]);
        cases.Sample((moneyness, years, volatility, intensity, mean, deviation) =>
        {
            var variance = volatility * volatility;
            var strike = 100 * Math.Exp(moneyness * volatility * Math.Sqrt(years));
            var option = new HestonOption(
                years, Constant(volatility), intensity, new NormalJumps(mean, deviation), variance);
            Assert.Equal(MertonOption.Call(spot: 100, strike, years, rate: 0, volatility, intensity, mean, deviation),
                option.Price(100, strike, variance, 1)[0], 1e-12 * (100 + strike));
        }, iter: 200);
    }

    /// <summary>
    /// The reference integrates without the substitution, and needs several hundred terms instead of about one hundred.
    /// </summary>
    [Fact]
    public void Prices_match_direct_numerical_integration()
    {
        var cases = Gen.Select(Gen.Double[60, 160], Gen.Double[0.02, 2], Gen.Double[0.1, 2], Gen.Double[0.3, 10],
            Gen.Double[0.1, 3], Gen.Double[-0.95, 0.5]);
        cases.Sample((strike, years, start, speed, noise, correlation) =>
        {
            var option = new HestonOption(years, new(speed, 0.6, noise, correlation), intensity: 0, default, start);
            var expected = LewisOption.Call(100, strike, years, 0, 0,
                z => CharacteristicFunctions.Heston(z, years, start, speed, mean: 0.6, noise, correlation));
            Assert.Equal(expected, option.Price(100, strike, start, 1)[0], 1e-6);
        }, iter: 50);
    }

    /// <summary>The simulated market uses no option formula, so it is an independent check.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(-1, 80)]
    [InlineData(1, 100)]
    [InlineData(1, 130)]
    public void The_mean_simulated_payoff_matches_the_price(double sign, double strike)
    {
        var p = new HestonMarket.Parameters { Market = new() { Spot = new(100) } };
        var (market, _) = MarketRig.Run(new HestonMarket(p), 120, 40_000, 6 * 3600);
        var heston = new HestonParameters(
            p.Variance.MeanReversion, p.Variance.VarianceMean, p.Variance.VolatilityOfVariance, p.Variance.Leverage);
        MarketRig.AssertMean(
            Price(sign, strike, Month, p.Variance.InitialVariance, heston, 0, 0),
            [.. market.MarketPrice.Price.Span.ToArray().Select(x => Math.Max(sign * (x - strike), 0))]);
    }

    /// <summary>Returns parameters that keep the variance constant.</summary>
    private static HestonParameters Constant(double volatility) => new(1, volatility * volatility, 0, 0);

    private static double Price(
        double sign, double strike, double years, double variance, HestonParameters heston, double rate, double yield)
    {
        var option = new HestonOption(years, heston, intensity: 0, default, variance);
        var forward = 100 * Math.Exp((rate - yield) * years);
        return Math.Exp(-rate * years) * option.Price(forward, strike, variance, sign)[0];
    }
}
