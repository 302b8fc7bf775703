namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// Expected shortfall, the mean of the upper tail. For example, es95 is the mean of the highest 5 % of paths.
/// </summary>
/// <remarks>
/// <para>
/// For n paths and the level q (0.95 for es95), the tail has k = n * (1 - q) paths. The estimate is the mean of the k
/// highest values. If k is not an integer, the value at the boundary counts with the fractional part of k. This
/// estimator, from Acerbi and Tasche (2002), is continuous in q and never below the quantile. It uses the upper tail
/// only, so a measure for which higher is better must first be expressed as a loss or a delay.
/// </para>
/// <para>
/// The standard error is sd(max(0, value - quantile)) / (sqrt(n) * (1 - q)), where sd is the standard deviation over
/// all paths (Hong, Hu and Liu, ACM TOMACS 24, 2014, section 3). Unlike a bootstrap, it needs only one pass and no
/// random numbers. The interval uses Student's t with k - 1 degrees of freedom, because only the k tail paths carry
/// information. It is unbounded if the tail has fewer than two paths.
/// <see cref="TailMean"/> extends it for values that did not occur.
/// </para>
/// </remarks>
[Statistic("es{percent}", "es90", "es95", "es99")]
internal sealed class ExpectedShortfall(string name, decimal percent) : TailMean(name, (double)((100 - percent) / 100))
{
    public override string Definition =>
        FormattableString.Invariant($"Mean of the highest {100 - percent} % of the paths.");

    public override PairedTest PairedTest => PairedTest.Tail;

    public override bool IsReplacedByMedian => true;

    public override string GetLabel(string measure) =>
        FormattableString.Invariant($"expected shortfall (ES {percent}) of {measure}");

    public override string GetShortLabel(bool isLoss) => FormattableString.Invariant($"ES {percent}");

    public override string DefineShortLabel(bool isLoss) =>
        FormattableString.Invariant($"ES {percent} is the mean of the values above percentile {percent}.");

    internal override Func<double, double> Influence(Sample sample)
    {
        var quantile = sample.Quantile(1 - TailShare);
        return value => Math.Max(0, value - quantile);
    }

    protected override Estimate Compute(Sample sample)
    {
        var sorted = sample.Sorted;
        var n = sorted.Length;
        var k = Math.Min(n, TailShare * n);
        var whole = (int)k;
        // Summing the excesses over the boundary value ensures that rounding cannot push the result above the maximum.
        var boundary = sorted[n - whole - 1];
        var origin = double.IsFinite(boundary) ? boundary : 0;
        var sum = new CompensatedSum();
        sum.Add(k > whole ? (k - whole) * (boundary - origin) : 0);
        for (var i = n - whole; i < n; i++)
        {
            sum.Add(sorted[i] - origin);
        }

        var value = origin + sum.Value / k;
        var estimate = k < 2 || !sample.IsFinite
            ? Estimate.Unbounded(value, n)
            : Estimate.Symmetric(value, ComputeStandardError(sorted, Math.Max(0, n - whole - 1)), k - 1, n);
        return estimate.ClampTo(sample);
    }

    private double ComputeStandardError(ReadOnlySpan<double> sorted, int first)
    {
        var n = (double)sorted.Length;
        var threshold = sorted[first];
        var excess = new CompensatedSum();
        var squares = new CompensatedSum();
        for (var i = first; i < sorted.Length; i++)
        {
            var above = sorted[i] - threshold;
            excess.Add(above);
            squares.Add(above * above);
        }

        var mean = excess.Value / n;
        var variance = Math.Max(0, squares.Value / n - mean * mean);
        return Math.Sqrt(variance / n) / TailShare;
    }
}
