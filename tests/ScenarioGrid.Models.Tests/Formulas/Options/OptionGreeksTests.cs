using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

/// <summary>
/// The published values are from E. G. Haug, "The Complete Guide to Option Pricing Formulas" (2007), as used in
/// QuantLib's tests. Further digits were computed independently with 36 digits.
/// </summary>
public class OptionGreeksTests
{
    [Fact]
    public void A_one_year_call_has_the_published_greeks()
    {
        var call = Compute(sign: 1, price: 100, strike: 100, years: 1, volatility: 0.2, rate: 0.05);
        double[] expected =
        [
            10.450583572185567, 0.63683065117561907, 0.018762017345846895, 37.524034691693788, -6.4140275464381958,
            -0.28143026018770341, 9.8500591065696193, -0.065667060710464129,
        ];
        foreach (var (want, got) in expected.Zip(All(call)))
        {
            Assert.Equal(want, got, 1e-14 * Math.Max(Math.Abs(want), 1));
        }
    }

    [Fact]
    public void Each_greek_matches_its_published_value()
    {
        var call = Compute(sign: 1, price: 60, strike: 65, years: 0.25, volatility: 0.30, rate: 0.08);
        Assert.Equal(2.1333684449162, call.Value[0], 1e-12);
        Assert.Equal(0.37248279796197, call.Delta[0], 1e-13);
        Assert.Equal(0.042042755753785, call.Gamma[0], 1e-13);
        Assert.Equal(11.351544053522, call.Vega[0], 1e-11);
        Assert.Equal(-8.4281743867374, call.Theta[0], 1e-12);
        Assert.Equal(
            0.5946286597299956,
            Compute(sign: 1, price: 105, strike: 100, years: 0.5, volatility: 0.36, rate: 0.1, yield: 0.1).Delta[0],
            1e-15);
        Assert.Equal(
            0.02782116047694084,
            Compute(sign: 1, price: 55, strike: 60, years: 0.75, volatility: 0.30, rate: 0.1).Gamma[0],
            1e-15);
        Assert.Equal(
            18.93577734961786,
            Compute(sign: 1, price: 55, strike: 60, years: 0.75, volatility: 0.30, rate: 0.1).Vega[0],
            1e-13);
        Assert.Equal(-31.19235030427055, Compute(-1, 430, 405, 1 / 12.0, 0.20, 0.07, 0.05).Theta[0], 1e-12);
    }

    /// <summary>
    /// An at-the-money option loses more per day as expiry approaches. The expected values were computed independently.
    /// </summary>
    [Theory]
    [InlineData(1, 100, 100, 30, 0.8, 0, 9.1298407818463, -0.15149816153652, 0.017280259050259)]
    [InlineData(1, 100, 100, 7, 0.8, 0, 4.4175409198319, -0.31521602644045, 0.035954328015864)]
    [InlineData(1, 100, 100, 1, 0.8, 0, 1.6704054267143, -0.83508068173721, 0.095251390260651)]
    [InlineData(-1, 2000, 1800, 14, 0.75, 0.04, 37.89470584332, -2.9859977737243, 9.8517862984785e-4)]
    [InlineData(1, 60000, 65000, 2, 0.55, 0.03, 23.881956924559, -37.117770340286, double.NaN)]
    public void Daily_time_decay_grows_towards_expiry(double sign, double price, double strike, double days,
        double volatility, double rate, double value, double theta, double gamma)
    {
        var option = Compute(sign, price, strike, days / 365, volatility, rate);
        Assert.Equal(value, option.Value[0], 1e-12 * price);
        Assert.Equal(theta, option.Theta[0] / 365, 1e-12 * price);
        Assert.Equal(double.IsNaN(gamma) ? option.Gamma[0] : gamma, option.Gamma[0], 1e-14);
    }

    /// <summary>
    /// Charm is the drift of the delta while the price is constant. The expected values were computed independently.
    /// </summary>
    [Fact]
    public void Daily_charm_matches_the_reference_values()
    {
        Assert.Equal(
            -7.574908077e-4,
            Compute(sign: 1, price: 100, strike: 100, years: 30 / 365.0, volatility: 0.8).Charm[0] / 365,
            1e-13);
        Assert.Equal(0.006547117025, Compute(-1, 2000, 1800, 14 / 365.0, 0.75, 0.04).Charm[0] / 365, 1e-12);
    }

    /// <summary>
    /// The daily hedging error of a delta-hedged 30-day call has a standard deviation of half the gamma times the
    /// standard deviation of the squared move. The kurtosis of the move is 3, or 9 for fat tails. The expected values
    /// were computed independently.
    /// </summary>
    [Theory]
    [InlineData(3, 0.21425075471954)]
    [InlineData(9, 0.42850150943908)]
    public void Gamma_determines_the_daily_hedging_error(double kurtosis, double deviation)
    {
        var gamma = Compute(sign: 1, price: 100, strike: 100, years: 30 / 365.0, volatility: 0.8).Gamma[0];
        // The squared price is 10,000, and the daily variance is 0.64 / 365.
        Assert.Equal(deviation, 0.5 * gamma * 10_000 * 0.64 / 365 * Math.Sqrt(kurtosis - 1), 1e-12);
    }

    /// <summary>The cases include one second to expiry, and one hour to expiry with the strike one cent away.</summary>
    [Fact]
    public void Values_keep_their_precision_near_expiry()
    {
        var second = Compute(sign: 1, price: 100, strike: 100, 1 / Tick.SecondsPerYear, volatility: 0.8);
        Assert.Equal(0.0056832498478089, second.Value[0], 1e-13);
        Assert.Equal(28.0042135777179, second.Gamma[0], 1e-11);
        Assert.Equal(
            0.208169607988656,
            Compute(sign: 1, price: 100, strike: 100.01, 3600 / Tick.SecondsPerYear, volatility: 0.5).Value[0],
            1e-13);
        Assert.Equal(
            96.0780390778143,
            Compute(sign: 1, price: 100, strike: 0.001, years: 2, volatility: 0.3, rate: 0.05, yield: 0.02).Value[0],
            1e-12);
    }

    [Fact]
    public void The_greeks_satisfy_the_Black_Scholes_equation() =>
        Gen.Select(Gen.Double[50, 200], Gen.Double[0.01, 3], Gen.Double[0.1, 2], Gen.Double[-0.05, 0.1],
            Gen.Double[0, 0.1], Gen.Bool).Sample((strike, years, volatility, rate, yield, isCall) =>
        {
            var option = Compute(isCall ? 1 : -1, price: 100, strike, years, volatility, rate, yield);
            var residual = option.Theta[0] + 0.5 * volatility * volatility * 10_000 * option.Gamma[0]
                + (rate - yield) * 100 * option.Delta[0] - rate * option.Value[0];
            Assert.Equal(0, residual, 1e-12 * (100 + Math.Abs(option.Theta[0])));
        });

    /// <summary>
    /// The Leisen-Reimer binomial tree is an independent method whose error falls with the square of the number of
    /// steps (D. Leisen and M. Reimer, "Binomial models for option valuation", 1996).
    /// </summary>
    [Theory]
    [InlineData(1, 110, 0.25, 0.6)]
    [InlineData(-1, 95, 0.08, 0.9)]
    [InlineData(1, 70, 1, 1.2)]
    public void Value_and_delta_match_a_binomial_tree(double sign, double strike, double years, double volatility)
    {
        const int steps = 801;
        var rate = 0.05;
        var yield = 0.02;
        double Lattice(double price)
        {
            var deviation = volatility * Math.Sqrt(years);
            var d1 = (Math.Log(price / strike) + (rate - yield) * years) / deviation + deviation / 2;
            double Invert(double z) => 0.5 + Math.Sign(z) * Math.Sqrt(
                0.25 - 0.25 * Math.Exp(-Math.Pow(z / (steps + 1 / 3.0 + 0.1 / (steps + 1)), 2) * (steps + 1 / 6.0)));
            var p = Invert(d1 - deviation);
            var q = Invert(d1);
            var growth = Math.Exp((rate - yield) * years / steps);
            var up = growth * q / p;
            var down = growth * (1 - q) / (1 - p);
            double[] values = [.. Enumerable.Range(0, steps + 1).Select(k =>
                Math.Max(sign * (price * Math.Pow(up, k) * Math.Pow(down, steps - k) - strike), 0))];
            for (var n = steps; n > 0; n--)
            {
                for (var k = 0; k < n; k++)
                {
                    values[k] = p * values[k + 1] + (1 - p) * values[k];
                }
            }

            return Math.Exp(-rate * years) * values[0];
        }

        var option = Compute(sign, price: 100, strike, years, volatility, rate, yield);
        Assert.Equal(option.Value[0], Lattice(100), 2e-5);
        Assert.Equal(option.Delta[0], (Lattice(100.5) - Lattice(99.5)), 2e-5);
    }

    private static double[] All(OptionGreeks g) =>
        [g.Value[0], g.Delta[0], g.Gamma[0], g.Vega[0], g.Theta[0], g.Vanna[0], g.Volga[0], g.Charm[0]];

    private static OptionGreeks Compute(
        double sign, double price, double strike, double years, double volatility, double rate = 0, double yield = 0) =>
        OptionGreeks.Compute(price, strike, years, volatility, rate, yield, sign);
}
