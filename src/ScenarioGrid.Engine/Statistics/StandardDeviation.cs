using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>Sample standard deviation with its asymptotic interval.</summary>
/// <remarks>
/// For n paths with the standard deviation s and the fourth central moment m4, the delta method gives (Cramer,
/// "Mathematical Methods of Statistics", 27.4 and 28.3):
/// <code>
/// varianceOfVariance = (m4 - s^4 * (n - 3) / (n - 1)) / n
/// standardError      = sqrt(varianceOfVariance) / (2 * s)
/// </code>
/// This requires a finite fourth moment but not normality.
/// </remarks>
[Statistic("sd")]
internal sealed class StandardDeviation() : Statistic("sd")
{
    public override string Definition => "Standard deviation over all paths (divisor n - 1).";

    public override decimal? Percentile => null;

    public override LimitTest LimitTest => LimitTest.ObservedValues;

    public override PairedTest PairedTest => PairedTest.Spread;

    public override bool IsReplacedByMedian => false;

    public override bool IsComparableWithPaths => false;

    public override UnitInfo GetUnit(UnitInfo measureUnit) => measureUnit;

    public override (double Lowest, double Highest) GetBounds(double lowest, double highest) => (0, highest - lowest);

    public override string GetLabel(string measure) => $"standard deviation of {measure}";

    internal override Func<double, double> Influence(Sample sample) => value =>
        (value - sample.Mean) * (value - sample.Mean);

    protected override Estimate Compute(Sample sample)
    {
        var n = (double)sample.Paths;
        if (sample.Paths == 1 || !sample.IsFinite)
        {
            var value = sample.Paths == 1 ? 0 : double.PositiveInfinity;
            return Estimate.Unbounded(value, sample.Paths) with { Low = 0 };
        }

        var variance = sample.SquaredDeviations / (n - 1);
        if (variance <= 0)
        {
            return Estimate.Exact(0, sample.Paths);
        }

        var deviation = Math.Sqrt(variance);
        var varianceOfVariance = (sample.FourthPowers / n - variance * variance * (n - 3) / (n - 1)) / n;
        var error = Math.Sqrt(Math.Max(0, varianceOfVariance)) / (2 * deviation);
        var estimate = Estimate.Symmetric(deviation, error, n - 1, sample.Paths);
        return estimate with { Low = Math.Max(0, estimate.Low) };
    }
}
