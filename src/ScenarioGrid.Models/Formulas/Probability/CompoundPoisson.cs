namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// The compound Poisson distribution of aggregate claims: the sum S of a Poisson number of exponentially distributed
/// claims.
/// </summary>
/// <remarks>
/// <para>
/// P and Q are the lower and upper regularised incomplete gamma functions. The sums run over k from 1, and p(k) is the
/// probability of k claims.
/// </para>
/// <code>
/// p(k)             = exp(-n) * n^k / k!
/// Pr[S &lt;= x]       = p(0) + sum of p(k) * P(k, x / mu)
/// E[max(S - x, 0)] = sum of p(k) * (k * mu * Q(k + 1, x / mu) - x * Q(k, x / mu))
/// </code>
/// <para>Source: Klugman, Panjer and Willmot, "Loss Models", chapter 9.</para>
/// </remarks>
/// <param name="count">Expected number of claims n, at most 700.</param>
/// <param name="claim">Mean claim size mu, above 0.</param>
internal sealed class CompoundPoisson(double count, double claim)
{
    private const double MinProbability = 1e-18;

    /// <summary>Returns the probability that the sum is at most a value.</summary>
    public double Cdf(double value) => Expect(1, k => IncompleteGamma.Lower(k, value / claim));

    /// <summary>Returns the expected excess of the sum over a value (the stop-loss premium).</summary>
    public double ExpectedExcess(double value) => Expect(
        atZero: 0,
        k => k * claim * IncompleteGamma.Upper(k + 1, value / claim) - value * IncompleteGamma.Upper(k, value / claim));

    /// <summary>Returns the quantile of the sum for a probability below 1.</summary>
    public double Quantile(double probability)
    {
        var low = 0.0;
        var high = claim;
        for (; Cdf(high) < probability; high *= 2)
        {
            low = high;
        }

        while (high - low > 1e-12 * high && Cdf(low) < probability)
        {
            var middle = (low + high) / 2;
            (low, high) = Cdf(middle) < probability ? (middle, high) : (low, middle);
        }

        return Cdf(low) < probability ? high : low;
    }

    /// <summary>Returns the expectation of a function of the number of claims, given its value for no claims.</summary>
    private double Expect(double atZero, Func<int, double> function)
    {
        var weight = LaneMath.Exp(-count);
        var sum = weight * atZero;
        for (var k = 1; k <= count || weight > MinProbability; k++)
        {
            weight *= count / k;
            sum += weight * function(k);
        }

        return sum;
    }
}
