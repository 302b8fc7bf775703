namespace ScenarioGrid.Kernel.Numerics;

/// <summary>
/// Ratios of gamma functions, computed without cancellation from the error of Stirling's formula and from deviances.
/// </summary>
/// <remarks>
/// Source: Loader, "Fast and accurate computation of binomial probabilities" (2000). The logarithm of a binomial or
/// Poisson probability is written as a sum of <see cref="Error"/> and <see cref="Deviance"/> terms. These are small
/// wherever the probability is large, so no large numbers cancel.
/// </remarks>
public static class Stirling
{
    private const double TwoPi = 6.283185307179586;

    /// <summary>
    /// Returns the error of Stirling's formula, ln Gamma(x + 1) - [(x + 1/2) * ln(x) - x + ln(2 * pi)/2], for x &gt; 0.
    /// The result is accurate to 3e-15.
    /// </summary>
    public static double Error(double x)
    {
        // The asymptotic series needs x >= 15. A smaller x is raised in steps of 1, with a correction for each step.
        var correction = 0.0;
        for (; x < 15; x += 1)
        {
            correction += (x + 0.5) * LaneMath.Log1p(1 / x) - 1;
        }

        // Abramowitz and Stegun 6.1.41.
        var z = 1 / (x * x);
        var series = 1.0 / 1188 - z * (691.0 / 360360 - z * (1.0 / 156));
        series = 1.0 / 1260 - z * (1.0 / 1680 - z * series);
        series = 1.0 / 12 - z * (1.0 / 360 - z * series);
        return correction + series / x;
    }

    /// <summary>
    /// Returns x * ln(x/mean) + mean - x for x &gt;= 0 and mean &gt; 0. The result is never negative, and is 0 at the
    /// mean.
    /// </summary>
    public static double Deviance(double x, double mean)
    {
        if (x == 0)
        {
            return mean;
        }

        var difference = x - mean;
        if (Math.Abs(difference) >= 0.1 * (x + mean))
        {
            return x * LaneMath.Log(x / mean) - difference;
        }

        // Loader's series in v = (x - mean)/(x + mean), from ln(x/mean) = 2 atanh(v).
        var v = difference / (x + mean);
        var square = v * v;
        var sum = difference * v;
        var power = 2 * x * v;
        for (var j = 3; ; j += 2)
        {
            power *= square;
            var next = sum + power / j;
            if (next == sum)
            {
                return sum;
            }

            sum = next;
        }
    }

    /// <summary>
    /// Returns the log of the Poisson probability mean^k * e^-mean / Gamma(k + 1), for real k &gt;= 0 and mean &gt; 0.
    /// </summary>
    public static double LogPoissonTerm(double k, double mean) =>
        k == 0 ? -mean : -Error(k) - Deviance(k, mean) - 0.5 * LaneMath.Log(TwoPi * k);

    /// <summary>
    /// Returns the log of the binomial probability Gamma(a + b + 1) / (Gamma(a + 1) * Gamma(b + 1)) * x^a * y^b.
    /// </summary>
    /// <param name="a">Successes, real, at least 0.</param>
    /// <param name="b">Failures, real, at least 0.</param>
    /// <param name="x">Probability of success, in (0, 1).</param>
    /// <param name="y">1 - x, passed separately so that both keep full precision.</param>
    public static double LogBinomialTerm(double a, double b, double x, double y)
    {
        if (a == 0)
        {
            return b * Log(y, x);
        }

        if (b == 0)
        {
            return a * Log(x, y);
        }

        var n = a + b;
        return Error(n) - Error(a) - Error(b) - Deviance(a, n * x) - Deviance(b, n * y)
            + 0.5 * LaneMath.Log(n / (TwoPi * a * b));
    }

    private static double Log(double x, double complement) =>
        x < 0.5 ? LaneMath.Log(x) : LaneMath.Log1p(-complement);
}
