namespace ScenarioGrid.Kernel.Numerics;

/// <summary>The probability of at least k successes in n independent trials with success probability p.</summary>
/// <remarks>
/// Terms are summed from k outwards, away from the mean, which avoids cancellation. The relative error is below 1e-13
/// for probabilities down to 1e-60.
/// </remarks>
public static class BinomialTail
{
    /// <summary>Returns P(X &gt;= k) for any k. The result is 1 if k is at most 0, and 0 if k is above n.</summary>
    public static double AtLeast(long n, long k, double p) => LaneMath.Exp(LogAtLeast(n, k, p));

    /// <summary>Returns P(X &lt;= k), with the same accuracy in the lower tail.</summary>
    public static double AtMost(long n, long k, double p) => AtLeast(n, n - k, 1 - p);

    /// <summary>Returns ln P(X &gt;= k), even where the probability itself underflows.</summary>
    public static double LogAtLeast(long n, long k, double p)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(n);
        if (!(p >= 0 && p <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(p), p, "must be between 0 and 1");
        }

        if (k <= 0)
        {
            return 0;
        }

        if (k > n || p == 0)
        {
            return double.NegativeInfinity;
        }

        if (p == 1)
        {
            return 0;
        }

        var q = 1 - p;
        return k > n * p
            ? LogTailSum(n, k, p, q)
            : LaneMath.Log1p(-LaneMath.Exp(LogTailSum(n, n - k + 1, q, p)));
    }

    /// <summary>Returns the log of the sum of the terms k, k + 1, ..., n, which must be decreasing.</summary>
    private static double LogTailSum(long n, long k, double p, double q)
    {
        var odds = p / q;
        var sum = 1.0;
        var term = 1.0;
        for (var i = k; i < n && term > 1e-18 * sum; i++)
        {
            term *= (double)(n - i) / (i + 1) * odds;
            sum += term;
        }

        return Stirling.LogBinomialTerm(k, n - k, p, q) + LaneMath.Log(sum);
    }
}
