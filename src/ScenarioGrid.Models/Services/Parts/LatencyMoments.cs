using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Services.Parts;

/// <summary>
/// Count, sum and sum of squares of latencies. Quantiles come from a gamma distribution with these moments.
/// </summary>
public struct LatencyMoments
{
    public Vec Count;
    public Vec Sum;
    public Vec SumOfSquares;

    public readonly Vec Mean => Sum / Vec.Max(Count, 1);

    public readonly Vec Variance => SumOfSquares / Vec.Max(Count, 1) - Mean * Mean;

    /// <summary>Returns the share of latencies that exceed the given time.</summary>
    public readonly Vec TailProbability(double seconds) => GammaTime.Tail(Mean, Variance, seconds);

    /// <summary>Returns the latency quantile that corresponds to the standard normal quantile z.</summary>
    public readonly Vec Quantile(double z) => GammaTime.Quantile(Mean, Variance, z);

    /// <summary>
    /// Returns the latency quantile at z with hedged requests. A request that is slower than the quantile at
    /// <paramref name="hedge"/> is also sent to a second server, and the first answer is used.
    /// </summary>
    /// <remarks>
    /// With independent copies and an exponential tail, the result is midway between the two quantiles. Source: Dean
    /// and Barroso, "The tail at scale" (2013).
    /// </remarks>
    public readonly Vec HedgedQuantile(double z, double hedge) =>
        hedge == z ? Quantile(z) : 0.5 * (Quantile(z) + Quantile(hedge));

    /// <summary>Adds one latency with the given mean and variance on the selected paths.</summary>
    public void Add(Mask mask, Vec mean, Vec variance)
    {
        Count += mask.ToIndicator();
        Sum += Vec.Where(mask, mean);
        SumOfSquares += Vec.Where(mask, variance + mean * mean);
    }
}
