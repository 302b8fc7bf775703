using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>Share of the paths on which the measure is above 0, with its Clopper-Pearson interval.</summary>
/// <remarks>
/// The standard error is the interval's half-width divided by the normal quantile. An event that was never observed (0
/// of n) therefore still counts as uncertain when cells are compared.
/// </remarks>
[Statistic("prob")]
internal sealed class Probability() : Statistic("prob")
{
    private static readonly FunctionCache<(int Hits, int Paths), double> UpperBounds =
        new(sample => Proportion.UpperBound(sample.Hits, sample.Paths, Estimate.OneSidedLevel));

    public override string Definition => "Share of the paths on which the measure is above 0.";

    public override decimal? Percentile => null;

    public override LimitTest LimitTest => LimitTest.EventCount;

    public override PairedTest PairedTest => PairedTest.Frequency;

    public override bool IsReplacedByMedian => false;

    public override bool IsComparableWithPaths => false;

    public override UnitInfo GetUnit(UnitInfo measureUnit) => Fraction.Info;

    public override (double Lowest, double Highest) GetBounds(double lowest, double highest) =>
        (lowest > 0 ? 1 : 0, highest > 0 ? 1 : 0);

    public override string GetLabel(string measure) => $"probability of {measure}";

    public override string GetShortLabel(bool isLoss) => "probability";

    internal override Func<double, double> Influence(Sample sample) => value => value > 0 ? 1 : 0;

    internal override Estimate WidenForInterimTest(Estimate estimate, Sample sample)
    {
        var hits = CountHits(sample);
        return estimate with
        {
            Low = Proportion.LowerBound(hits, sample.Paths, Estimate.RepeatedTestLevel),
            High = Proportion.UpperBound(hits, sample.Paths, Estimate.RepeatedTestLevel),
        };
    }

    /// <summary>Uses the confidence levels at which the interval excludes the limit exactly when the test does.
    /// </summary>
    internal override Estimate WidenForLaterStage(Estimate estimate, Sample sample, TestStage[] stages, double limit)
    {
        if (limit <= 0 || limit >= 1)
        {
            return WidenForInterimTest(estimate, sample);
        }

        var hits = CountHits(sample);
        return estimate with
        {
            Low = Proportion.LowerBound(hits, sample.Paths, GetNominalLevel(stages, 1 - limit)),
            High = Proportion.UpperBound(hits, sample.Paths, GetNominalLevel(stages, limit)),
        };
    }

    protected override Estimate Compute(Sample sample)
    {
        var hits = CountHits(sample);
        var lower = 1 - UpperBounds.Get((sample.Paths - hits, sample.Paths));
        var upper = UpperBounds.Get((hits, sample.Paths));
        return new Estimate(
            (double)hits / sample.Paths, lower, upper, (upper - lower) / (2 * Estimate.Z), sample.Paths);
    }

    /// <summary>Returns a level at which a single test accepts the boundary count, but not one more.</summary>
    private static double GetNominalLevel(TestStage[] stages, double probability)
    {
        var boundary = BinomialBoundary.Compute(stages, probability).Last();
        var accepted = BinomialTail.AtMost(stages[^1].Trials, boundary, probability);
        var rejected = BinomialTail.AtMost(stages[^1].Trials, boundary + 1, probability);
        return Math.Clamp(1 - (accepted + rejected) / 2, Estimate.OneSidedLevel, Math.BitDecrement(1.0));
    }

    private static int CountHits(Sample sample)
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

        return paths.Length - first;
    }
}
