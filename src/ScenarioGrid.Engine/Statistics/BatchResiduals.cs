namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// The residuals of an estimate over batches of paths. They allow a paired comparison of cells that use common random
/// numbers, without storing per-path values.
/// </summary>
/// <remarks>
/// <para>
/// A path uses the same random numbers in every cell, so much of the sampling error of two estimates cancels in their
/// difference. There are 32 batches, and batch g contains paths g, g + 32, g + 64 and so on. Let batchMean be the mean
/// of the statistic's influence function (<see cref="Statistic.Influence"/>) in a batch, and error the standard error
/// of an estimate. For two estimates A and B, r is the correlation of their residuals over the batches.
/// </para>
/// <code>
/// deviation         = batchMean - mean(batchMean)
/// residual          = error * deviation / sqrt(sum(deviation^2))
/// errorOfDifference = sqrt(errorA^2 + errorB^2 - 2 * r * errorA * errorB)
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
        if (!(error > 0) || !double.IsFinite(error) || sample.Paths < MinPaths)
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
        var filledBatches = 0;
        var squares = 0.0;
        for (var batch = 0; batch < BatchCount; batch++)
        {
            means[batch] /= Math.Max(1, counts[batch]);
            sum += means[batch];
            filledBatches += counts[batch] > 0 ? 1 : 0;
        }

        for (var batch = 0; batch < BatchCount; batch++)
        {
            means[batch] = counts[batch] > 0 ? means[batch] - sum / filledBatches : 0;
            squares += means[batch] * means[batch];
        }

        for (var batch = 0; batch < BatchCount && squares > 0 && double.IsFinite(squares); batch++)
        {
            residuals[batch] = (float)(error * means[batch] / Math.Sqrt(squares));
        }

        return residuals;
    }

    /// <summary>Returns the residuals of an estimate to which each batch has added an amount.</summary>
    internal static float[] Scale(double[] amounts, double error)
    {
        var mean = amounts.Aggregate((sum, amount) => sum + amount) / amounts.Length;
        var norm = Math.Sqrt(amounts.Aggregate(0.0, (sum, amount) => sum + (amount - mean) * (amount - mean)));
        return Array.ConvertAll(amounts, amount => norm > 0 ? (float)(error * (amount - mean) / norm) : 0);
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
        for (var batch = 0; batch < BatchCount && residualsA is not null && residualsB is not null; batch++)
        {
            crossProducts += (double)residualsA[batch] * residualsB[batch];
            squaresA += (double)residualsA[batch] * residualsA[batch];
            squaresB += (double)residualsB[batch] * residualsB[batch];
        }

        var correlation = crossProducts == 0 ? 0 : Math.Clamp(crossProducts / Math.Sqrt(squaresA * squaresB), -1, 1);
        return Math.Sqrt((errorA - errorB) * (errorA - errorB) + 2 * (1 - correlation) * errorA * errorB);
    }
}
