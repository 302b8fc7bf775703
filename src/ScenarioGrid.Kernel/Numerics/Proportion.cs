namespace ScenarioGrid.Kernel.Numerics;

/// <summary>Confidence bounds for an unknown probability after x successes in n trials.</summary>
public static class Proportion
{
    /// <summary>
    /// Returns the one-sided Clopper-Pearson upper bound. It is above the true probability in at least the share
    /// <paramref name="confidence"/> of samples.
    /// </summary>
    /// <remarks>
    /// Source: Clopper and Pearson, Biometrika 26 (1934). The bound is the quantile of Beta(x + 1, n - x) at the
    /// confidence level.
    /// </remarks>
    public static double UpperBound(long x, long n, double confidence)
    {
        Validate(x, n, confidence);
        if (x == n)
        {
            return 1;
        }

        // Without successes the quantile is 1 - (1 - confidence)^(1/n).
        return x == 0
            ? -LaneMath.Expm1(LaneMath.Log1p(-confidence) / n)
            : IncompleteBeta.Inverse(x + 1, n - x, confidence);
    }

    /// <summary>
    /// Returns the one-sided Clopper-Pearson lower bound. It is below the true probability in at least the share
    /// <paramref name="confidence"/> of samples.
    /// </summary>
    public static double LowerBound(long x, long n, double confidence) => 1 - UpperBound(n - x, n, confidence);

    private static void Validate(long x, long n, double confidence)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(n);
        if (x < 0 || x > n)
        {
            throw new ArgumentOutOfRangeException(nameof(x), x, $"must be between 0 and n = {n}");
        }

        if (!(confidence > 0 && confidence < 1))
        {
            throw new ArgumentOutOfRangeException(nameof(confidence), confidence, "must be above 0 and below 1");
        }
    }
}
