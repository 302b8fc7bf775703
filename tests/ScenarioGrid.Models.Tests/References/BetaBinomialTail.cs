namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The upper tail of the beta-binomial distribution, which describes n trials that share one random success
/// probability.
/// </summary>
/// <remarks>
/// The success probability is Beta(a, b), chosen so that any two trials have the given correlation. The relative error
/// is below n * 1e-15.
/// <code>
/// a = mean * (1 - correlation) / correlation
/// b = (1 - mean) * (1 - correlation) / correlation
/// </code>
/// </remarks>
public static class BetaBinomialTail
{
    /// <summary>
    /// Returns P(X &gt;= k) for a mean in (0, 1) and a correlation in [0, 1). A correlation of 0 gives the binomial
    /// distribution.
    /// </summary>
    public static double AtLeast(int n, int k, double mean, double correlation)
    {
        if (!(correlation >= 0 && correlation < 1))
        {
            throw new ArgumentOutOfRangeException(nameof(correlation), correlation, "must be at least 0 and below 1");
        }

        if (correlation == 0)
        {
            return BinomialTail.AtLeast(n, k, mean);
        }

        if (!(mean > 0 && mean < 1))
        {
            throw new ArgumentOutOfRangeException(nameof(mean), mean, "must be above 0 and below 1");
        }

        if (k <= 0 || k > n)
        {
            return k <= 0 ? 1 : 0;
        }

        var shape = (1 - correlation) / correlation;
        var a = mean * shape;
        var b = (1 - mean) * shape;
        var term = Term(n, k, a, b);
        var sum = term;
        for (var i = k; i < n; i++)
        {
            term *= (n - i) * (i + a) / ((i + 1) * (n - i - 1 + b));
            sum += term;
        }

        return Math.Min(sum, 1);
    }

    /// <summary>
    /// Returns P(X = k). Growing and shrinking factors alternate, to avoid overflow and underflow.
    /// </summary>
    private static double Term(int n, int k, double a, double b)
    {
        var product = 1.0;
        var binomialFactors = Math.Min(k, n - k);
        var grown = 0;
        var shrunk = 0;
        while (grown < binomialFactors || shrunk < n)
        {
            if (grown < binomialFactors && (product <= 1 || shrunk == n))
            {
                product *= (n - grown) / (grown + 1.0);
                grown++;
            }
            else
            {
                var numerator = shrunk < k ? a + shrunk : b + (shrunk - k);
                product *= numerator / (a + b + shrunk);
                shrunk++;
            }
        }

        return product;
    }
}
