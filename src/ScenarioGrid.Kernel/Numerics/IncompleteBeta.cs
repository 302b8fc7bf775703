namespace ScenarioGrid.Kernel.Numerics;

/// <summary>Regularised incomplete beta function I_x(a, b) and its inverse.</summary>
/// <remarks>
/// For integer a, I_x(a, b) is the probability of at least a successes in a + b - 1 trials with success probability x.
/// The relative error is below 1e-13 for a and b from 0.5 to 1e5, where the value is above 1e-60. The continued
/// fraction is equation 9 of DiDonato and Morris, "Algorithm 708", ACM TOMS 18 (1992), evaluated by Lentz's method.
/// </remarks>
public static class IncompleteBeta
{
    /// <summary>Returns I_x(a, b) for a, b &gt; 0 and x in [0, 1].</summary>
    public static double Lower(double a, double b, double x) => Lower(a, b, x, 1 - x);

    /// <summary>Returns I_x(a, b), with 1 - x passed separately to keep precision when x is close to 1.</summary>
    public static double Lower(double a, double b, double x, double complement)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(a);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(b);
        ArgumentOutOfRangeException.ThrowIfNegative(x);
        ArgumentOutOfRangeException.ThrowIfNegative(complement);
        if (x == 0 || complement == 0)
        {
            return x == 0 ? 0 : 1;
        }

        return x < (a + 1) / (a + b + 2)
            ? ContinuedFraction(a, b, x, complement)
            : 1 - ContinuedFraction(b, a, complement, x);
    }

    /// <summary>
    /// Returns the x with I_x(a, b) = p, for p in [0, 1]. The error is below 1e-13 relative to x or to 1 - x.
    /// </summary>
    public static double Inverse(double a, double b, double p)
    {
        if (!(p >= 0 && p <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(p), p, "must be between 0 and 1");
        }

        if (p is 0 or 1)
        {
            return p;
        }

        // Take a Newton step if it stays inside the bracket, and otherwise bisect. The derivative is the beta density.
        var low = 0.0;
        var high = 1.0;
        var x = a / (a + b);
        while (true)
        {
            var error = Lower(a, b, x) - p;
            (low, high) = error < 0 ? (x, high) : (low, x);
            var logDensity = Stirling.LogBinomialTerm(a, b, x, 1 - x) - LaneMath.Log(x) - LaneMath.Log1p(-x);
            var next = x - error / (LaneMath.Exp(logDensity) * a * b / (a + b));
            if (!(next > low && next < high))
            {
                next = 0.5 * (low + high);
            }

            if (Math.Abs(next - x) <= 2e-16 * x || next == low || next == high)
            {
                return next;
            }

            x = next;
        }
    }

    /// <summary>
    /// Evaluates the continued fraction for x up to about the mean, where its terms n are positive while n &lt; b. The
    /// parameter y is 1 - x. As usual in Lentz's method, h is the value so far, and c and d are the ratios of
    /// successive numerators and denominators.
    /// </summary>
    private static double ContinuedFraction(double a, double b, double x, double y)
    {
        const double Tiny = 1e-300;
        var distanceFromMean = a * y - b * x + 1;
        var h = a / (a + 1) * distanceFromMean;
        var c = h;
        var d = 0.0;
        for (var n = 1; ; n++)
        {
            var offset = a + 2 * n - 1;
            var numerator = (a + n - 1) * (a + b + n - 1) * n * (b - n) * (x / offset) * (x / offset);
            var denominator = n + n * (b - n) * x / offset + (a + n) / (offset + 2) * (distanceFromMean + n * (1 + y));
            d = 1 / NotZero(denominator + numerator * d, Tiny);
            c = NotZero(denominator + numerator / c, Tiny);
            var change = c * d;
            h *= change;
            if (Math.Abs(change - 1) < 4e-16)
            {
                return LaneMath.Exp(Stirling.LogBinomialTerm(a, b, x, y)) * (a * b / (a + b)) / h;
            }
        }
    }

    private static double NotZero(double x, double tiny) => Math.Abs(x) < tiny ? tiny : x;
}
