namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>An estimate of the random part of recent price moves, which ignores a steady trend.</summary>
/// <remarks>
/// <para>
/// r is the return per second in a tick of h seconds, and r' and h' belong to the tick before. Each tick gives one
/// sample, whose mean is the variance per second of a diffusion. A trend at a constant rate gives 0.
/// </para>
/// <code>
/// sample   = (r - r')^2 / (1 / h + 1 / h')
/// variance = 3/4 * previous variance + 1/4 * sample
/// </code>
/// <para>Source: von Neumann, Kent, Bellinson and Hart, "The mean square successive difference" (1941).</para>
/// </remarks>
public sealed class PriceRoughness : Part
{
    private const double SampleWeight = 0.25;

    /// <summary>Latest price that was observed, or 0 before the first.</summary>
    public Lane<UsdPerToken> RoughnessPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Return per second in the latest tick.</summary>
    public Lane<Number> RoughnessTrend { get; } = Lane.State<Number>();

    /// <summary>Estimated variance of returns per second.</summary>
    public Lane<Number> RoughnessVariance { get; } = Lane.State<Number>();

    /// <summary>Adds this tick's price to the estimate.</summary>
    public void Observe(in Tick tick, int i, Vec price)
    {
        var previous = RoughnessPrice[i];
        var trend = Vec.Where(previous > 0, 2 * (price - previous) / ((price + previous) * tick.Seconds));
        var change = trend - RoughnessTrend[i];
        var previousSeconds = tick.IsFirst ? tick.Seconds : tick.PreviousSeconds;
        var sample = change * change * (1 / (1 / tick.Seconds + 1 / previousSeconds));
        RoughnessVariance[i] += SampleWeight * (sample - RoughnessVariance[i]);
        RoughnessTrend[i] = trend;
        RoughnessPrice[i] = price;
    }
}
