using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Services.Parts;

/// <summary>
/// Count, sum and sum of squares of latencies. Probabilities come from a gamma distribution with these moments.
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

    /// <summary>Adds one latency with the given mean and variance on the selected paths.</summary>
    public void Add(Mask mask, Vec mean, Vec variance)
    {
        Count += mask.ToIndicator();
        Sum += Vec.Where(mask, mean);
        SumOfSquares += Vec.Where(mask, variance + mean * mean);
    }
}
