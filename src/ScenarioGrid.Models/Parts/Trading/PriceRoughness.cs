using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>An estimate of the random part of recent price moves, which ignores trends and isolated jumps.</summary>
/// <remarks>
/// <para>
/// r is the return per second in a tick of h seconds, and r' and h' belong to the tick before. Each tick gives one
/// sample, whose mean is the variance per second of a diffusion. A trend at a constant rate gives 0. A jump or a change
/// of trend affects at most two consecutive samples, so each sample is limited by the one two ticks before. The smaller
/// of two independent samples has the mean 1 - 2 / pi times the variance.
/// </para>
/// <code>
/// sample   = (r - r')^2 / (1 / h + 1 / h')
/// variance = 3/4 * previous variance + 1/4 * min(sample, sample two ticks before) / (1 - 2 / pi)
/// </code>
/// <para>Source: von Neumann, Kent, Bellinson and Hart, "The mean square successive difference" (1941).</para>
/// </remarks>
public sealed class PriceRoughness : Part
{
    private const double SampleWeight = 0.25;
    private const double MeanOfSmallerSample = 1 - 2 / Math.PI;

    /// <summary>Squared number of standard deviations beyond which a move is not random.</summary>
    private const double MinSquaredDeviations = 16;

    /// <summary>Annualised variance of the market price, excluding jumps.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>("market.diffusionVariance?", fallback: 0);

    /// <summary>Latest price that was observed, or 0 before the first.</summary>
    public Lane<UsdPerToken> RoughnessPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Return per second in the latest tick.</summary>
    public Lane<Number> RoughnessTrend { get; } = Lane.State<Number>();

    /// <summary>Samples of the latest tick (row 0) and of the tick before (row 1).</summary>
    public Lane<Number> RoughnessSamples { get; } = Lane.State<Number>(rows: 2);

    /// <summary>Estimated variance of returns per second.</summary>
    public Lane<Number> RoughnessVariance { get; } = Lane.State<Number>();

    /// <summary>Returns the change to this tick's price if it continues a clear trend, and otherwise 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec GetSteadyMove(in Tick tick, int i, Vec price)
    {
        var change = price - RoughnessPrice[i];
        var move = change / price;
        var trend = RoughnessTrend[i] * tick.Seconds;
        var variance = Vec.Max(MarketVariance[i] * tick.Years, RoughnessVariance[i] * tick.Seconds);
        var isSteady = (move * move > MinSquaredDeviations * variance) & (Vec.Abs(move - trend) < Vec.Abs(trend));
        return Vec.Where(isSteady, change);
    }

    /// <summary>Adds this tick's price to the estimate.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Observe(in Tick tick, int i, Vec price)
    {
        var previous = RoughnessPrice[i];
        var trend = Vec.Where(previous > 0, 2 * (price - previous) / ((price + previous) * tick.Seconds));
        var change = trend - RoughnessTrend[i];
        var previousSeconds = tick.IsFirst ? tick.Seconds : tick.PreviousSeconds;
        var sample = change * change * (1 / (1 / tick.Seconds + 1 / previousSeconds));
        var robustSample = Vec.Min(sample, RoughnessSamples[1, i]) * (1 / MeanOfSmallerSample);
        RoughnessVariance[i] += SampleWeight * (robustSample - RoughnessVariance[i]);
        RoughnessSamples[1, i] = RoughnessSamples[0, i];
        RoughnessSamples[0, i] = sample;
        RoughnessTrend[i] = trend;
        RoughnessPrice[i] = price;
    }
}
