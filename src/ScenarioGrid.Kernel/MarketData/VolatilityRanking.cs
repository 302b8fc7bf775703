using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.MarketData;

/// <summary>A ranking of historical bars by their trailing one-day realised variance.</summary>
/// <remarks>
/// <code>
/// variance(b) = sum over all series of
///               (sum of squared returns in the day that ends with bar b) / (mean squared return of all bars)
/// </code>
/// <para>
/// A day that starts before the first bar wraps around to the end of the series, as resampled blocks of bars do. Bars
/// with equal variance are ranked in chronological order.
/// </para>
/// </remarks>
public sealed class VolatilityRanking
{
    private const double SecondsPerDay = 86_400;

    /// <summary>
    /// Scale of the fixed-point integers that hold the variance, so that the rolling sum has no rounding error.
    /// </summary>
    private const double FixedPointScale = 1e6;

    private readonly int[] _bars;
    private readonly int[] _ranks;

    /// <summary>Creates a joint ranking for series that were recorded at the same times.</summary>
    /// <param name="allSeries">One or more series with the same bar count and bar length.</param>
    public VolatilityRanking(IReadOnlyList<PriceSeries> allSeries)
    {
        ArgumentNullException.ThrowIfNull(allSeries);
        var variance = new long[allSeries[0].Count];
        foreach (var series in allSeries)
        {
            AddTrailingVariance(series, variance);
        }

        _bars = [.. Enumerable.Range(0, variance.Length).OrderBy(bar => variance[bar])];
        _ranks = new int[variance.Length];
        for (var rank = 0; rank < _bars.Length; rank++)
        {
            _ranks[_bars[rank]] = rank;
        }
    }

    /// <summary>
    /// Draws a bar uniformly from those whose rank is close to the current bar's, and returns the bar that follows it
    /// in time.
    /// </summary>
    /// <remarks>Ranks beyond either end of the ranking are reflected, so that all bars remain equally likely.</remarks>
    /// <param name="bars">Zero-based index of the current bar on each path.</param>
    /// <param name="uniform">One uniform variate per path.</param>
    /// <param name="maxRankDistance">Maximum difference in rank. It must not exceed half the number of bars.</param>
    public Vec DrawNextBar(Vec bars, Vec uniform, int maxRankDistance)
    {
        var count = _bars.Length;
        var steps = Vec.Floor(uniform * (2.0 * maxRankDistance + 1));
        Span<double> next = stackalloc double[Vec.Width];
        for (var path = 0; path < Vec.Width; path++)
        {
            var rank = _ranks[(int)bars[path]] + (int)steps[path] - maxRankDistance;
            if (rank < 0)
            {
                rank = -1 - rank;
            }
            else if (rank >= count)
            {
                rank = 2 * count - 1 - rank;
            }

            next[path] = (_bars[rank] + 1) % count;
        }

        return Vec.Load(next, 0);
    }

    private static void AddTrailingVariance(PriceSeries series, long[] variance)
    {
        var count = series.Count;
        var barsPerDay = (int)Math.Clamp(Math.Round(SecondsPerDay / series.BarSeconds), 1, count);
        if (series.MeanSquare <= 0)
        {
            return;
        }

        long Square(int bar) =>
            (long)Math.Round(FixedPointScale * series.Returns[bar] * series.Returns[bar] / series.MeanSquare);
        var sum = 0L;
        for (var bar = count - barsPerDay; bar < count; bar++)
        {
            sum += Square(bar);
        }

        for (var bar = 0; bar < count; bar++)
        {
            sum += Square(bar) - Square((bar - barsPerDay + count) % count);
            variance[bar] += sum;
        }
    }
}
