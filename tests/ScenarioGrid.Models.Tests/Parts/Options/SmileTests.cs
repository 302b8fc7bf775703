using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Tests.Parts.Options;

/// <summary>Tests of the volatility surface. The variable x is ln(strike / forward).</summary>
public class SmileTests
{
    /// <summary>The expected values are an independent evaluation of Gatheral and Jacquier's formula.</summary>
    [Theory]
    [InlineData(-0.4, 0.06359270401116737)]
    [InlineData(0, 0.05)]
    [InlineData(0.4, 0.04553073374950289)]
    public void A_negative_skew_makes_puts_more_expensive_than_calls(double x, double expected)
    {
        var smile = CreateSmile(variance: 0.05, skew: -0.3, curvature: 0.8, decay: 0.25);
        Assert.Equal(expected, smile.At(0, 1).Variance(x)[0], 1e-15);
    }

    /// <summary>The variance reverts from 0.64 to 0.7 at a speed of 3 per year, over 30 days.</summary>
    [Fact]
    public void The_at_the_money_variance_is_the_expected_integrated_variance()
    {
        var variance = Ssvi.AtTheMoney(
            currentVariance: 0.64, longRunVariance: 0.7, reversionSpeed: 3, shockVariance: 0, fading: 1, 30.0 / 365);
        Assert.Equal(0.05316369620044814, variance[0], 1e-15);
    }

    /// <summary>
    /// Durrleman's function is positive for all allowed parameters, so no butterfly spread gives a risk-free profit.
    /// </summary>
    [Fact]
    public void No_smile_has_butterfly_arbitrage() => Gen.Select(
        Gen.Double[0.001, 4], Gen.Double[-0.95, 0.95], Gen.Double[0, 1], Gen.Double[0.01, 0.5], Gen.Double[-3, 3])
        .Sample((variance, skew, steepness, decay, x) =>
        {
            var slice = CreateSmile(variance, skew, 2 * steepness / (1 + Math.Abs(skew)), decay).At(0, 1);
            var density = Density(k => slice.Variance(k)[0], x);
            Assert.True(density > -1e-5, $"{density}");
        }, iter: 2000);

    /// <summary>
    /// The same check detects the arbitrage in A. Vogt's parameters, shown in figure 1 of Gatheral and Jacquier. The
    /// expected values were computed independently.
    /// </summary>
    [Theory]
    [InlineData(0, 1.038649731282)]
    [InlineData(0.8792625416221, -0.03286357345362)]
    public void The_check_detects_a_smile_with_arbitrage(double x, double expected)
    {
        static double VogtVariance(double k) =>
            -0.0410 + 0.1331 * (0.3060 * (k - 0.3586) + Math.Sqrt(Squared(k - 0.3586) + Squared(0.4153)));
        Assert.Equal(expected, Density(VogtVariance, x), 1e-6);
    }

    /// <summary>Total variance grows with the time to expiry, so a longer-dated option is never worth less.</summary>
    [Fact]
    public void No_smile_has_calendar_arbitrage() => Gen.Select(Gen.Double[0.01, 3], Gen.Double[0.01, 3],
        Gen.Double[0.1, 50], Gen.Double[0, 20], Gen.Double[-1, 1]).Sample((current, longRun, speed, shock, x) =>
        {
            var smile = CreateSmile(current, skew: -0.37, curvature: 0.65, decay: 0.09, longRun, speed, shock);
            var last = 0.0;
            foreach (var days in new[] { 0.5, 1, 2, 7, 30, 90, 365 })
            {
                var next = smile.At(0, days / 365).Variance(x)[0];
                Assert.True(next >= last * (1 - 1e-9), $"{next} after {last}");
                last = next;
            }
        });

    /// <summary>
    /// Returns Durrleman's function of a total variance curve. It equals the price density up to a positive factor.
    /// </summary>
    private static double Density(Func<double, double> variance, double x)
    {
        const double Step = 1e-4;
        var w = variance(x);
        var up = variance(x + Step);
        var down = variance(x - Step);
        var slope = (up - down) / (2 * Step);
        var convexity = (up - 2 * w + down) / (Step * Step);
        return Squared(1 - x * slope / (2 * w)) - slope * slope / 4 * (1 / w + 0.25) + convexity / 2;
    }

    private static double Squared(double x) => x * x;

    private static Smile CreateSmile(double variance, double skew, double curvature, double decay,
        double? longRun = null, double speed = 1, double shock = 0)
    {
        var smile = new Smile();
        smile.CreateHarness().Set(smile.CurrentVariance, variance)
            .Set(smile.LongRunVariance, longRun ?? variance).Set(smile.ReversionSpeed, speed)
            .Set(smile.ShockVariance, shock).Set(smile.Fading, 365).Set(smile.Skew, skew)
            .Set(smile.Curvature, curvature).Set(smile.Decay, decay);
        return smile;
    }
}
