using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Tests.Kernel.MarketData;

public class VolatilityRankingTests
{
    private const double Day = 86_400;

    private static readonly PriceSeries Calm = new(Day, returns: [0.01, 0.02, 0.01], highs: null, lows: null);
    private static readonly PriceSeries Turbulent = new(Day, returns: [3, 1, 1.5], highs: null, lows: null);

    [Fact]
    public void Bars_are_ranked_by_the_variance_of_the_trailing_day()
    {
        // The half-day bars have squared returns 1, 4, 9, 16, 1. The two-bar sums are 2 (wrapping around), 5, 13, 25
        // and 17.
        var halfDays = new PriceSeries(Day / 2, returns: [1, 2, 3, 4, 1], highs: null, lows: null);
        Assert.Equal([0, 1, 2, 4, 3], Ranked(halfDays.VolatilityRanking, 5));
    }

    [Fact]
    public void A_joint_ranking_normalises_each_series_by_its_mean_square()
    {
        // The normalised squares are 0.5, 2, 0.5 and (9, 1, 2.25) / 4.083. Their sums are 2.70, 2.24 and 1.05.
        Assert.Equal([0, 2, 1], Ranked(Calm.VolatilityRanking, 3));
        Assert.Equal([1, 2, 0], Ranked(Turbulent.VolatilityRanking, 3));
        Assert.All(PriceSeries.WithSharedRanking([Calm, Turbulent]),
            s => Assert.Equal([2, 1, 0], Ranked(s.VolatilityRanking, 3)));
    }

    [Fact]
    public void A_constant_series_is_ranked_chronologically() =>
        Assert.Equal([0, 1, 2, 3], Ranked(new PriceSeries(3600, new double[4], null, null).VolatilityRanking, 4));

    [Fact]
    public void A_rank_distance_of_zero_gives_the_next_bar_and_wraps_around()
    {
        Assert.Equal(1, Turbulent.VolatilityRanking.DrawNextBar(bars: 0.0, uniform: 0.5, maxRankDistance: 0)[0]);
        Assert.Equal(0, Turbulent.VolatilityRanking.DrawNextBar(bars: 2.0, uniform: 0.5, maxRankDistance: 0)[0]);
    }

    /// <summary>
    /// Returns the bars from the lowest volatility to the highest. With a rank distance of 1, an extreme uniform
    /// variate moves one rank down or up, and stays in place at either end.
    /// </summary>
    private static IEnumerable<int> Ranked(VolatilityRanking order, int count)
    {
        int Next(int bar, double uniform) => ((int)order.DrawNextBar((double)bar, uniform, 1)[0] + count - 1) % count;
        var bar = 0;
        for (var step = 0; step < count; step++)
        {
            bar = Next(bar, 1e-9);
        }

        for (var rank = 0; rank < count; rank++, bar = Next(bar, 1 - 1e-9))
        {
            yield return bar;
        }
    }
}
