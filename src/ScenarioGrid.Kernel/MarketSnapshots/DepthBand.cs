namespace ScenarioGrid.Kernel.MarketSnapshots;

/// <summary>A part of a market's depth, over which the marginal rate falls linearly with the amount traded.</summary>
/// <remarks>
/// A rate is the value received per dollar of value paid, with tokens valued at the mid price. A bid 2 % below the mid
/// price has the rate 0.98, and an ask 2 % above it has the rate 1 / 1.02.
/// </remarks>
/// <param name="Size">The value in dollars that takers pay to consume the band.</param>
/// <param name="StartRate">The rate for the first dollar.</param>
/// <param name="EndRate">The rate for the last dollar.</param>
public readonly record struct DepthBand(double Size, double StartRate, double EndRate);
