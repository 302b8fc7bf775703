using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// One tick of a Brownian bridge within a price bar, which passes through the bar's high and low to its close.
/// </summary>
/// <remarks>
/// <para>
/// Prices are log ratios to the open, and times are shares of the bar. The path passes through three nodes: the two
/// extremes, at uniformly distributed times, and the close. The extreme that is nearer to the open comes first. Let x
/// be the current price, X the next node, m the time until that node, h the tick and Z a standard normal variate.
/// </para>
/// <code>
/// sigma  = (high - low) / sqrt(4 * ln(2))
/// next x = clamp(x + (X - x) * h / m + sigma * sqrt(h * (1 - h / m)) * Z, low, high)
/// </code>
/// <para>
/// Sigma is the range-based volatility of the bar (Parkinson 1980). An extreme is shown at the end of the tick in which
/// it falls, so that other components see it. It is brought forward if the bar would otherwise end first.
/// </para>
/// <para>
/// If a tick is longer than a third of a bar, or the series has only closing prices, the bridge runs directly to the
/// close. With closing prices only, sigma is the root mean square return of the series.
/// </para>
/// </remarks>
/// <param name="series">Price series that contains the bars.</param>
/// <param name="from">Share of the bar that has elapsed at the start of the tick.</param>
/// <param name="to">Share of the bar that has elapsed at the end of the tick. It is above the first.</param>
/// <param name="nextTick">Length of the next tick, as a share of a bar.</param>
internal readonly struct IntrabarBrownianBridge(PriceSeries series, double from, double to, double nextTick)
{
    private const double FourLogTwo = 2.772588722239781;
    private const double Tolerance = 1e-9;

    private readonly bool _showsExtremes = series.HasRange && nextTick <= 1.0 / 3 + Tolerance;

    /// <summary>Returns the variance of the log price over a whole bar.</summary>
    public Vec Variance(in BarVec bar) =>
        series.HasRange ? (bar.High - bar.Low) * (bar.High - bar.Low) * (1 / FourLogTwo) : series.MeanSquare;

    /// <summary>Returns ln(price / open) at the end of the tick.</summary>
    /// <param name="x">Current ln(price / open).</param>
    /// <param name="bar">Return and extremes of the bar.</param>
    /// <param name="nodes">Times of the extremes, in ascending order.</param>
    /// <param name="reached">Number of extremes that the path has reached. It is updated.</param>
    /// <param name="normal">Standard normal.</param>
    public Vec Next(Vec x, in BarVec bar, (Vec First, Vec Second) nodes, ref Vec reached, Vec normal)
    {
        if (to >= 1)
        {
            return bar.Return;
        }

        var target = bar.Return;
        Vec time = 1;
        if (_showsExtremes)
        {
            var isFirst = reached < 1;
            var isLow = isFirst ^ (-bar.Low >= bar.High);
            var nodeTime = Vec.Select(
                isFirst, Vec.Min(nodes.First, 1 - 2 * nextTick), Vec.Min(nodes.Second, 1 - nextTick));
            target = Vec.Select(reached < 2, Vec.Select(isLow, bar.Low, bar.High), target);
            time = Vec.Select(reached < 2, nodeTime, 1);
        }

        var arrives = time <= to + Tolerance;
        var progress = (to - from) / Vec.Max(time - from, to - from);
        var next = x + (target - x) * progress + Vec.Sqrt(Variance(bar) * (to - from) * (1 - progress)) * normal;
        next = Vec.Select(arrives, target, next);
        reached += arrives.ToIndicator();
        return series.HasRange ? Vec.Clamp(next, bar.Low, bar.High) : next;
    }
}

/// <summary>The return and extremes of each path's current bar, as log ratios to the opening price.</summary>
/// <param name="Return">ln(close / open).</param>
/// <param name="High">ln(high / open).</param>
/// <param name="Low">ln(low / open).</param>
internal readonly record struct BarVec(Vec Return, Vec High, Vec Low)
{
    /// <summary>Reads the bar at each path's index in the series.</summary>
    public static BarVec Read(PriceSeries series, Vec bars)
    {
        Span<double> returns = stackalloc double[Vec.Width];
        Span<double> high = stackalloc double[Vec.Width];
        Span<double> low = stackalloc double[Vec.Width];
        for (var path = 0; path < Vec.Width; path++)
        {
            (returns[path], high[path], low[path]) = series[(int)bars[path]];
        }

        return new BarVec(Vec.Load(returns, 0), Vec.Load(high, 0), Vec.Load(low, 0));
    }
}
