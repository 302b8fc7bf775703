namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// The residuals of an estimate over batches of paths. They allow a paired comparison of cells that use common random
/// numbers, without storing per-path values.
/// </summary>
/// <remarks>
/// <para>
/// Path p uses the same random numbers in every cell, so much of the sampling error of two estimates cancels in their
/// difference. There are 32 batches, and batch g contains paths g, g + 32, g + 64 and so on. Let h(x) be the influence
/// function of the statistic (<see cref="Statistic.Influence"/>), H_g its mean in batch g, and H the mean of all H_g:
/// </para>
/// <code>
/// residual_g  = s.e. (H_g - H) / sqrt(sum over g of (H_g - H)^2)
/// r           = correlation of residual(a) and residual(b) over the batches
/// s.e.(a - b) = sqrt(s.e.(a)^2 + s.e.(b)^2 - 2 r s.e.(a) s.e.(b))
/// </code>
/// <para>
/// The batches estimate only the correlation, with a standard error of (1 - r^2) / sqrt(31). The scale comes from the
/// whole sample. Uncorrelated cells get the standard error of independent estimates, and identical cells get 0.
/// </para>
/// </remarks>
public static class BatchResiduals
{
    /// <summary>Number of batches.</summary>
    public const int BatchCount = 32;

    /// <summary>Number of standard errors within which a difference is not significant.</summary>
    public const double CriticalValue = 2;

    /// <summary>Minimum number of paths for which residuals are computed.</summary>
    private const int MinPaths = 8;

    /// <summary>Computes the residual of each batch. All residuals are 0 if they cannot be estimated.</summary>
    /// <param name="statistic">The estimated statistic.</param>
    /// <param name="sample">The sample behind the estimate.</param>
    /// <param name="values">The sample's values, in path order.</param>
    /// <param name="error">Standard error of the estimate.</param>
    public static float[] Compute(Statistic statistic, Sample sample, ReadOnlySpan<double> values, double error)
    {
        ArgumentNullException.ThrowIfNull(statistic);
        ArgumentNullException.ThrowIfNull(sample);
        var residuals = new float[BatchCount];
        if (!(error > 0) || !double.IsFinite(error) || sample.Paths < MinPaths || sample.Weighted is not null)
        {
            return residuals;
        }

        var influence = statistic.Influence(sample);
        Span<double> means = stackalloc double[BatchCount];
        Span<int> counts = stackalloc int[BatchCount];
        means.Clear();
        counts.Clear();
        for (var path = 0; path < values.Length; path++)
        {
            if (!double.IsNaN(values[path]))
            {
                means[path % BatchCount] += influence(values[path]);
                counts[path % BatchCount]++;
            }
        }

        var sum = 0.0;
        var groups = 0;
        var squares = 0.0;
        for (var g = 0; g < BatchCount; g++)
        {
            means[g] /= Math.Max(1, counts[g]);
            sum += means[g];
            groups += counts[g] > 0 ? 1 : 0;
        }

        for (var g = 0; g < BatchCount; g++)
        {
            means[g] = counts[g] > 0 ? means[g] - sum / groups : 0;
            squares += means[g] * means[g];
        }

        for (var g = 0; g < BatchCount && squares > 0 && double.IsFinite(squares); g++)
        {
            residuals[g] = (float)(error * means[g] / Math.Sqrt(squares));
        }

        return residuals;
    }

    /// <summary>Estimates the difference a - b, with an interval of two standard errors on each side.</summary>
    public static Estimate Difference(in Estimate a, float[]? residualsA, in Estimate b, float[]? residualsB)
    {
        // Equal infinities count as a difference of 0, although subtracting them gives NaN.
        var value = a.Value == b.Value ? 0 : a.Value - b.Value;
        var error = ErrorOfDifference(a, residualsA, b, residualsB);
        return new Estimate(
            value, value - CriticalValue * error, value + CriticalValue * error, error, Math.Min(a.Paths, b.Paths));
    }

    /// <summary>Returns the standard error of the difference of two estimates.</summary>
    public static double ErrorOfDifference(in Estimate a, float[]? residualsA, in Estimate b, float[]? residualsB)
    {
        var errorA = a.StandardError;
        var errorB = b.StandardError;
        if (double.IsInfinity(errorA) || double.IsInfinity(errorB))
        {
            return double.PositiveInfinity;
        }

        var crossProducts = 0.0;
        var squaresA = 0.0;
        var squaresB = 0.0;
        for (var g = 0; g < BatchCount && residualsA is not null && residualsB is not null; g++)
        {
            crossProducts += (double)residualsA[g] * residualsB[g];
            squaresA += (double)residualsA[g] * residualsA[g];
            squaresB += (double)residualsB[g] * residualsB[g];
        }

        var correlation = crossProducts == 0 ? 0 : Math.Clamp(crossProducts / Math.Sqrt(squaresA * squaresB), -1, 1);
        return Math.Sqrt((errorA - errorB) * (errorA - errorB) + 2 * (1 - correlation) * errorA * errorB);
    }
}
