using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Tests.Markets;

namespace ScenarioGrid.Models.Tests.Formulas.Risk;

public class JumpTailTests
{
    private const double Day = 1 / 365.0;

    private static readonly JumpTail Tail =
        new(Day, volatility: 0.6, intensity: 12, new NormalJumps(Mean: -0.05, Deviation: 0.12));

    /// <summary>The expected values were computed independently with 36 digits.</summary>
    [Fact]
    public void Jumps_roughly_double_the_daily_expected_shortfall()
    {
        Assert.Equal(0.1133264979386, Tail.ValueAtRisk(0.01), 1e-12);
        Assert.Equal(0.1926559532258, Tail.ExpectedShortfall(0.01), 1e-12);
        Assert.Equal(1.8275915, Tail.ShortfallRatio(0.01), 1e-7);
        Assert.Equal(0.3350997434249, Tail.ExpectedShortfall(0.001), 1e-12);
        Assert.Equal(2.5200025, Tail.ShortfallRatio(0.001), 1e-7);
    }

    [Theory]
    [InlineData(0.9, 0, 1)]
    [InlineData(0, 0, 1)]
    public void Without_jumps_the_shortfall_ratio_is_1(double volatility, double intensity, double expected)
    {
        var tail = new JumpTail(Day, volatility, intensity, new NormalJumps(0, 0.1));
        Assert.Equal(expected, tail.ShortfallRatio(0.01), 1e-12);
    }

    /// <summary>With more than 745 expected jumps, the probability of no jump underflows a double.</summary>
    [Theory]
    [InlineData(699)]
    [InlineData(701)]
    [InlineData(780)]
    [InlineData(10_000)]
    public void Many_small_jumps_approach_a_normal_return(double jumps) =>
        Assert.InRange(new JumpTail(1, 0.1, jumps, new NormalJumps(0, 0.01)).ShortfallRatio(0.01), 1, 1.001);

    [Fact]
    public void The_expected_shortfall_matches_simulated_days_of_the_Merton_market()
    {
        var p = new MertonJumpMarket.Parameters
        {
            Market = new() { Spot = new(100) },
            Volatility = new(0.6),
            JumpIntensity = new(12),
            JumpMean = new(-0.05),
            JumpVolatility = new(0.12),
        };
        // One tick of a day on 400,000 paths, of which the worst 1 % are 4000.
        var (market, _) = MarketRig.Run(new MertonJumpMarket(p), 1, 400_000, 86_400);
        double[] losses =
            [.. market.MarketPrice.Price.Span.ToArray().Select(x => -Math.Log(x / 100)).OrderDescending().Take(4000)];
        MarketRig.AssertMean(0.1926559532258, losses);
    }
}
