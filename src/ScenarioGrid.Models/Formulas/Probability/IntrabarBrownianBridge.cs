using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// A Brownian bridge that generates the ticks within a price bar, passing through the bar's high and low to its close.
/// </summary>
/// <remarks>
/// <para>
/// Prices are log ratios to the open, and a bar has n ticks. The path passes through three nodes: the two extremes, at
/// ticks drawn uniformly from 1 to n - 1, and the close. The extreme that is nearer to the open comes first. Let x be
/// the current price, X the next node, m the number of ticks until that node, and Z a standard normal variate.
/// </para>
/// <code>
/// sigma  = (high - low) / sqrt(4 * ln(2))
/// next x = clamp(x + (X - x) / m + sigma * sqrt((m - 1) / m / n) * Z, low, high)
/// </code>
/// <para>Sigma is the range-based volatility of the bar (Parkinson 1980).</para>
/// <para>
/// If a bar has fewer than three ticks, or the series has only closing prices, the bridge runs directly to the close.
/// Sigma is then the root mean square return of the series.
/// </para>
/// </remarks>
/// <param name="series">Price series that contains the bars.</param>
/// <param name="ticks">Number of ticks per bar.</param>
internal readonly struct IntrabarBrownianBridge(PriceSeries series, int ticks)
{
    private const double FourLogTwo = 2.772588722239781;

    private readonly bool _hasNodes = series.HasRange && ticks >= 3;
    private readonly double _ticks = ticks;
    private readonly Vec _deviation = Math.Sqrt(series.MeanSquare / ticks);

    /// <summary>Draws the two ticks at which the extremes are reached, from two uniform variates.</summary>
    public (Vec First, Vec Second) DrawNodes(Vec u, Vec w)
    {
        // Draw two distinct ticks from 1 .. n-1. The second draw skips the tick that the first one chose.
        var a = 1 + Vec.Floor(u * (_ticks - 1));
        var b = 1 + Vec.Floor(w * (_ticks - 2));
        b = Vec.Select(b >= a, b + 1, b);
        return (Vec.Min(a, b), Vec.Max(a, b));
    }

    /// <summary>Returns ln(price / open) after the next tick.</summary>
    /// <param name="x">Current ln(price / open).</param>
    /// <param name="elapsed">Number of ticks of the bar that have elapsed.</param>
    /// <param name="bar">Return and extremes of the bar.</param>
    /// <param name="nodes">Ticks at which the extremes are reached.</param>
    /// <param name="normal">Standard normal.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec Next(Vec x, int elapsed, in BarVec bar, (Vec First, Vec Second) nodes, Vec normal)
    {
        var target = bar.Return;
        Vec ticksLeft = _ticks - elapsed;
        var deviation = _deviation;
        if (_hasNodes)
        {
            var isLowFirst = -bar.Low < bar.High;
            var first = Vec.Select(isLowFirst, bar.Low, bar.High);
            var second = Vec.Select(isLowFirst, bar.High, bar.Low);
            var before = (double)elapsed < nodes.First;
            var between = (double)elapsed < nodes.Second;
            target = Vec.Select(before, first, Vec.Select(between, second, bar.Return));
            ticksLeft = Vec.Select(before, nodes.First, Vec.Select(between, nodes.Second, _ticks)) - (double)elapsed;
            deviation = (bar.High - bar.Low) * Math.Sqrt(1 / (FourLogTwo * _ticks));
        }

        var next = x + (target - x) / ticksLeft + deviation * Vec.Sqrt((ticksLeft - 1) / ticksLeft) * normal;
        next = Vec.Select(ticksLeft <= 1, target, next);
        return _hasNodes ? Vec.Clamp(next, bar.Low, bar.High) : next;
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
