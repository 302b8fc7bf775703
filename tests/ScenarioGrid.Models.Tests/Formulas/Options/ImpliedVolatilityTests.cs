using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class ImpliedVolatilityTests
{
    private const double InverseRootTwoPi = 0.3989422804014327;
    /// <summary>
    /// The prices were computed independently with 60 digits and rounded once. They range from 1e-270 to almost the
    /// whole forward.
    /// </summary>
    [Theory]
    [InlineData(1, 3.792, 892908.0, 1.9430189003340335e-270, 0.35142261754276766)]
    [InlineData(1, 157.509, 322.735, 2.2122933996314406e-232, 0.02209311923033758)]
    [InlineData(-1, 0.815, 1.56413e-12, 5.892972400700081e-186, 0.9479174073882007)]
    [InlineData(1, 0.348, 0.377939, 1.955352396823728e-116, 0.003671404226347517)]
    [InlineData(-1, 2.4, 0.224872, 2.41827933912754e-37, 0.19156672591982332)]
    [InlineData(-1, 19001.629, 330.558, 1.0164316008117924e-51, 0.26427769325777417)]
    [InlineData(-1, 96071.311, 95792.0, 3.490222095335887e-13, 0.00039372141876427633)]
    [InlineData(1, 1.149, 1.14575, 0.003249999999999976, 0.0003731552129261306)]
    [InlineData(-1, 6.464, 5.16883, 0.003703438726008281, 0.10537650776834624)]
    [InlineData(1, 6.36, 14.5138, 6.38825709585197e-06, 0.198025455270872)]
    [InlineData(-1, 13.527, 13.6394, 0.32631142788778467, 0.04915635506647339)]
    [InlineData(1, 9.415, 4.30657, 5.120014478894002, 0.35844339031060507)]
    [InlineData(1, 5358.178, 5359.27, 724.8801895966, 0.3409741706836174)]
    [InlineData(1, 557.339, 557.171, 145.2497139530783, 0.665034769967565)]
    public void The_result_is_as_precise_as_the_price_allows(
        double sign, double forward, double strike, double price, double expected) =>
        AssertNear(expected, sign, forward, strike, price);

    /// <summary>Some other solvers fail on these options.</summary>
    [Theory]
    [InlineData(1, 100, 150, 30 / 365.0, 0.06496296296317067, 0.6)]
    [InlineData(1, 2000, 6000, 14 / 365.0, 2.133089872928171e-08, 0.9)]
    [InlineData(-1, 60000, 20000, 7 / 365.0, 1.9422594208870132e-10, 1.1)]
    [InlineData(1, 100, 100.5, 60 / 31_536_000.0, 6.967246600059079e-08, 0.8)]
    public void Known_volatilities_are_recovered(
        double sign, double forward, double strike, double years, double price, double volatility) =>
        AssertNear(volatility * Math.Sqrt(years), sign, forward, strike, price);

    [Fact]
    public void Volatilities_are_recovered_from_discounted_prices_after_compounding()
    {
        var call = ImpliedVolatility.ComputeStdDev(
            40.76661460220344 * Math.Exp(0.0125), 100 * Math.Exp(0.0125), 60, 1)[0];
        Assert.Equal(0.4, call / 0.5, 6e-14);
        var put = ImpliedVolatility.ComputeStdDev(
            81.80699236314946 * Math.Exp(0.1), 100 * Math.Exp(0.05), 100, -1)[0];
        Assert.Equal(1.5, put / Math.Sqrt(5), 1e-14);
    }

    [Fact]
    public void The_solver_inverts_the_Black_76_formula() =>
        Gen.Select(Gen.Double[-3, 3], Gen.Double[0.01, 5], Gen.Bool).Sample((log, deviation, isCall) =>
        {
            var strike = 100 * Math.Exp(-log);
            var sign = isCall ? 1 : -1;
            var price = Black76.Price(100, strike, Math.Log(100 / strike), deviation, sign, out _)[0];
            var found = ImpliedVolatility.ComputeStdDev(price, 100, strike, sign)[0];
            var vega = 100 * Math.Exp(-0.5 * Math.Pow(log / deviation + 0.5 * deviation, 2)) * InverseRootTwoPi;
            var allowed = 1e-14 * (100 + strike) / vega + 1e-13 * deviation;
            Assert.True(Math.Abs(found - deviation) < allowed || price < 1e-280,
                $"expected {deviation}, actual {found}");
        });

    [Theory]
    [InlineData(10, 1, 0)]
    [InlineData(9.99, 1, double.NaN)]
    [InlineData(0, -1, 0)]
    [InlineData(-1e-9, -1, double.NaN)]
    [InlineData(110, 1, double.PositiveInfinity)]
    [InlineData(110.01, 1, double.NaN)]
    [InlineData(100, -1, double.PositiveInfinity)]
    [InlineData(double.NaN, 1, double.NaN)]
    public void Prices_at_and_beyond_the_no_arbitrage_bounds_have_defined_results(
        double price, double sign, double expected) =>
        Assert.Equal(expected, ImpliedVolatility.ComputeStdDev(price, 110, 100, sign)[0]);

    /// <summary>
    /// Asserts that the error is within the effect of 4 units in the last place (ulp) of the price, plus 4 ulp of the
    /// result.
    /// </summary>
    private static void AssertNear(double expected, double sign, double forward, double strike, double price)
    {
        var found = ImpliedVolatility.ComputeStdDev(price, forward, strike, sign)[0];
        var d = (Math.Log(forward) - Math.Log(strike)) / expected + 0.5 * expected;
        var vega = forward * Math.Exp(-0.5 * d * d) * InverseRootTwoPi;
        var unit = (Math.BitIncrement(price) - price) / vega + Math.BitIncrement(expected) - expected;
        Assert.True(Math.Abs(found - expected) <= 4 * unit,
            $"expected {expected:R}, actual {found:R}, error {Math.Abs(found - expected) / unit:0.0} ulp");
    }
}
