namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Sum S of a Poisson number of exponential claims: what a year costs whoever covers them.</summary>
/// <remarks>
/// <code>
/// P(S &lt;= x)    = p(0) + sum p(k) P(k, x / mu)                            p(k) = exp(-n) n^k / k!
/// E max(S-d, 0) = sum p(k) (k mu Q(k + 1, d / mu) - d Q(k, d / mu))      P, Q the incomplete gamma functions
/// </code>
/// <para>Source: Klugman, Panjer and Willmot, "Loss Models", chapter 9.</para>
/// </remarks>
/// <param name="count">Claims in the mean n, at most 700.</param>
/// <param name="claim">Mean claim mu, above 0.</param>
public sealed class ClaimTotal(double count, double claim)
{
    private const double Least = 1e-18;

    /// <summary>Odds that the sum is at most a value.</summary>
    public double AtMost(double value) => Sum(1, k => IncompleteGamma.Lower(k, value / claim));

    /// <summary>Mean of what the sum has above a value.</summary>
    public double Above(double value) => Sum(0, k => k * claim * IncompleteGamma.Upper(k + 1, value / claim)
        - value * IncompleteGamma.Upper(k, value / claim));

    /// <summary>Value that the sum stays within with given odds, below 1.</summary>
    public double Quantile(double odds)
    {
        var (low, high) = (0.0, claim);
        for (; AtMost(high) < odds; high *= 2)
        {
            low = high;
        }

        while (high - low > 1e-12 * high && AtMost(low) < odds)
        {
            var middle = (low + high) / 2;
            (low, high) = AtMost(middle) < odds ? (middle, high) : (low, middle);
        }

        return AtMost(low) < odds ? high : low;
    }

    /// <summary>Mean of a function of the number of claims.</summary>
    private double Sum(double none, Func<int, double> of)
    {
        var chance = LaneMath.Exp(-count);
        var sum = chance * none;
        for (var k = 1; k <= count || chance > Least; k++)
        {
            chance *= count / k;
            sum += chance * of(k);
        }

        return sum;
    }
}
