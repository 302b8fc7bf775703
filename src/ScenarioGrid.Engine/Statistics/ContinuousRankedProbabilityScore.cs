using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// The continuous ranked probability score (CRPS) of a measure that is a forecast minus the observed value.
/// </summary>
/// <remarks>
/// <para>X and Y are the errors on two paths that are drawn independently from the n paths:</para>
/// <code>
/// crps          = mean |X| - mean |X - Y| / 2
/// influence(x)  = |x| - mean |x - Y|
/// standardError = standard deviation of the influence / sqrt(n)
/// </code>
/// <para>
/// The score has the unit of the measure, and lower is better. If all paths agree, it is the absolute error.
/// </para>
/// <para>
/// Source: T. Gneiting and A. Raftery, "Strictly Proper Scoring Rules, Prediction, and Estimation", Journal of the
/// American Statistical Association 102 (2007), equation 21.
/// </para>
/// </remarks>
[Statistic("crps")]
public sealed class ContinuousRankedProbabilityScore() : Statistic("crps")
{
    public override string Definition =>
        "Continuous ranked probability score of a measure that is a forecast minus the observed value.";

    public override decimal? Percentile => null;

    public override LimitTest LimitTest => LimitTest.ObservedValues;

    public override PairedTest PairedTest => PairedTest.Tail;

    public override bool IsReplacedByMedian => false;

    public override bool IsComparableWithPaths => false;

    public override UnitInfo GetUnit(UnitInfo measureUnit) => measureUnit;

    public override (double Lowest, double Highest) GetBounds(double lowest, double highest) =>
        (0, Math.Max(-lowest, highest));

    public override string GetLabel(string measure) => $"CRPS of {measure}";

    internal override Func<double, double> Influence(Sample sample)
    {
        var sorted = sample.Sorted.ToArray();
        var sumBelow = new double[sorted.Length + 1];
        for (var i = 0; i < sorted.Length; i++)
        {
            sumBelow[i + 1] = sumBelow[i] + sorted[i];
        }

        return value =>
        {
            // Values that equal the argument have the distance 0, so they may be on either side of the split.
            var found = Array.BinarySearch(sorted, value);
            var below = found < 0 ? ~found : found;
            var distances = (2.0 * below - sorted.Length) * value + sumBelow[^1] - 2 * sumBelow[below];
            return Math.Abs(value) - distances / sorted.Length;
        };
    }

    protected override Estimate Compute(Sample sample)
    {
        var n = sample.Paths;
        if (n == 1 || !sample.IsFinite)
        {
            return Estimate.Unbounded(n == 1 ? Math.Abs(sample.Min) : double.PositiveInfinity, n) with { Low = 0 };
        }

        if (sample.Min == sample.Max)
        {
            return Estimate.Exact(Math.Abs(sample.Min), n);
        }

        // In ascending order the score is a sum of terms that are not negative, so nothing cancels.
        var sum = new CompensatedSum();
        var influence = Influence(sample);
        var influences = new double[n];
        for (var i = 0; i < n; i++)
        {
            var value = sample.Sorted[i];
            sum.Add(value * ((value > 0 ? n : 0) - i - 0.5));
            influences[i] = influence(value);
        }

        var error = Math.Sqrt(new Sample(influences).Variance / (n - 1));
        var estimate = Estimate.Symmetric(2 * sum.Value / n / n, error, n - 1, n);
        return estimate with { Low = Math.Max(0, estimate.Low) };
    }
}
