using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>Share of the paths on which the measure is above 0, with its Clopper-Pearson interval.</summary>
/// <remarks>
/// The standard error is the interval's half-width divided by the normal quantile. An event that was never observed (0
/// of n) therefore still counts as uncertain when cells are compared.
/// </remarks>
[Statistic("prob")]
internal sealed class Probability() : Statistic("prob"), IWeightedStatistic
{
    private static readonly FunctionCache<(int Hits, int Paths), double> UpperBounds =
        new(sample => Proportion.UpperBound(sample.Hits, sample.Paths, Estimate.OneSidedLevel));

    public override string Definition => "Share of the paths on which the measure is above 0.";

    public override string GetLabel(string measure) => $"probability of {measure}";

    public override bool BoundsUnobservedEvents => true;

    internal override Func<double, double> Influence(Sample sample) => value => value > 0 ? 1 : 0;

    Estimate IWeightedStatistic.EvaluateWeighted(Sample sample, WeightedSample weighted) =>
        weighted.Probability(value => value > 0);

    protected override Estimate Compute(Sample sample)
    {
        var paths = sample.Sorted;

        // Find the first positive value by bisection.
        var first = 0;
        var end = paths.Length;
        while (first < end)
        {
            var middle = first + (end - first) / 2;
            if (paths[middle] > 0)
            {
                end = middle;
            }
            else
            {
                first = middle + 1;
            }
        }

        var hits = paths.Length - first;
        var lower = 1 - UpperBounds.Get((paths.Length - hits, paths.Length));
        var upper = UpperBounds.Get((hits, paths.Length));
        return new Estimate(
            (double)hits / paths.Length, lower, upper, (upper - lower) / (2 * Estimate.Z), paths.Length);
    }
}
