namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>Implied volatility in the Black-76 model, for all option prices that determine it.</summary>
/// <remarks>
/// <para>
/// Let b be the price of the out-of-the-money option, in units of the lower of forward and strike. Let s be the unknown
/// standard deviation, F the forward and K the strike. N is the standard normal distribution function, and N' its
/// density.
/// </para>
/// <code>
/// a    = |ln(F / K)|
/// h    = a / s
/// t    = s / 2
/// Y(z) = N(z) / N'(z)
/// b    = N(t - h) - exp(a) * N(-t - h) = N'(t - h) * (Y(t - h) - Y(-t - h))
/// </code>
/// <para>
/// The initial guess is the standard deviation of the normal (Bachelier) model times 1 + s^2/24. For b above 1/2, it
/// solves N(h - t) = (1 - b) / 2 instead. Three third-order Householder steps on ln(b / (1 - b)) refine the guess. Near
/// the money, the difference of Y is computed from its Taylor series.
/// </para>
/// <para>
/// On 20,000 random options, the error was below the effect of 5 units in the last place (ulp) of the price, plus 5 ulp
/// of the result. Strikes may be up to 1e13 times the forward, and prices as low as 1e-290 times the forward.
/// </para>
/// <para>
/// Sources: the use of the out-of-the-money option and the order of the steps follow P. Jaeckel, "Let's be rational",
/// Wilmott (2015). The term s^2/24 is the first term of P. Hagan and others, "Managing smile risk", Wilmott (2002). The
/// rest was derived for this project.
/// </para>
/// </remarks>
internal static class ImpliedVolatility
{
    private const int Steps = 3;
    private const double Tiny = 1e-100;
    private const double MaxGap = 1e13;

    private static ReadOnlySpan<double> NormalFit =>
    [
        0.8133039, 0.1479474, 0.06620157, -0.1371004, 0.1427739, 0.1024282, -0.1750197, -0.1131031, 0.1514052,
    ];

    /// <summary>
    /// Returns the implied standard deviation of the log price at expiry, from the undiscounted price of a call (sign
    /// 1) or a put (sign -1). Divide it by the square root of the years to expiry to get the volatility.
    /// </summary>
    /// <returns>
    /// 0 if the price equals the intrinsic value, infinity if it equals the option's upper bound, and NaN if no
    /// volatility gives that price.
    /// </returns>
    public static Vec ComputeStdDev(Vec price, Vec forward, Vec strike, Vec sign)
    {
        var low = Vec.Min(forward, strike);
        var timeValue = price - Vec.Max(sign * (forward - strike), 0);
        var b = timeValue / low;
        var oneMinusB = (low - timeValue) / low;

        // Taking the logarithm of the ratio directly would lose precision near the money.
        var gap = Vec.Abs(forward - strike) / low;
        var a = LaneMath.Log1p(gap);
        var s = InitialGuess(a, gap, b, oneMinusB);
        for (var step = 0; step < Steps; step++)
        {
            s = Refine(s, a, b, oneMinusB);
        }

        var isSolvable = (b > 0) & (oneMinusB > 0) & (low > 0) & (gap <= MaxGap);
        var isAtUpperBound = Vec.Equal(timeValue, low);
        var upperEdge = Vec.Select(isAtUpperBound, double.PositiveInfinity, double.NaN);
        var edge = Vec.Select(Vec.Equal(timeValue, 0), 0, upperEdge);
        return Vec.Select(isSolvable, s, Vec.Select(low > 0, edge, double.NaN));
    }

    private static Vec InitialGuess(Vec a, Vec gap, Vec b, Vec oneMinusB)
    {
        // In the Bachelier model, gap / deviation depends only on b / gap. NormalFit approximates it to 0.2 %.
        gap = Vec.Max(gap, Tiny);
        var w = LaneMath.Log1p(Vec.Min(gap * Gaussian.DensityAtZero / b, 1e300));
        var x = (w - 6) / (w + 6);
        Vec ratio = NormalFit[^1];
        for (var k = NormalFit.Length - 2; k >= 0; k--)
        {
            ratio = Vec.Fma(ratio, x, NormalFit[k]);
        }

        var normal = Vec.Max(a, Tiny) * Vec.Sqrt(1 + 0.5 * w) / (w * ratio);

        var z = -Gaussian.Inverse(0.5 * oneMinusB);
        return Vec.Select(b < 0.5, normal * (1 + normal * normal / 24), z + Vec.Sqrt(z * z + 2 * a));
    }

    private static Vec Refine(Vec s, Vec a, Vec b, Vec oneMinusB)
    {
        var h = a / s;
        var t = 0.5 * s;
        var d = t - h;
        var density = Gaussian.Density(d);

        // Both terms share one density, so its rounding error only shifts s, and by at most one ulp.
        var tail = density * Gaussian.Mills(Vec.Abs(d));
        var far = density * Gaussian.Mills(t + h);
        var current = Vec.Select(d > 0, 1 - (tail + far), tail - far);
        var complement = Vec.Select(d > 0, tail + far, 1 - current);
        var isNear = (t < 0.5) & (a < 1);
        if (isNear.Any)
        {
            current = Vec.Select(isNear, density * Difference(h, t, a), current);
            complement = Vec.Select(isNear, 1 - current, complement);
        }

        // ratio2 and ratio3 are the second and third derivatives of b, relative to its first. The variables first,
        // second and third are the same for ln(b / (1 - b)). All are scaled by powers of s.
        var error = Vec.Select(b < 0.5, current - b, oneMinusB - complement);
        var ratio2 = h * h - t * t;
        var ratio3 = ratio2 * ratio2 - 3 * h * h - t * t;
        var p = density * s / current;
        var q = density * s / complement;
        var first = p + q;
        var second = (p * (ratio2 - p) + q * (ratio2 + q)) / first;
        var third = (p * (ratio3 - 3 * p * ratio2 + 2 * p * p) + q * (ratio3 + 3 * q * ratio2 + 2 * q * q)) / first;
        var newton = -LaneMath.Log1p(error / (b * complement)) / first;
        return s + s * newton * (1 + 0.5 * second * newton) / (1 + newton * (second + third * newton / 6));
    }

    /// <summary>
    /// Computes Y(t - h) - Y(-t - h) as twice the odd terms of the Taylor series around -h. The derivatives follow from
    /// the recurrence Y' = 1 + z * Y.
    /// </summary>
    private static Vec Difference(Vec h, Vec t, Vec a)
    {
        var even = Gaussian.Mills(h);
        var odd = t * (1 - h * even);
        var sum = odd;
        var half = 0.5 * a;
        var square = t * t;
        for (var n = 1; n < 21; n += 2)
        {
            even = (square * even - half * odd) * (1.0 / (n + 1));
            odd = (square * odd - half * even) * (1.0 / (n + 2));
            sum += odd;
        }

        return 2 * sum;
    }
}
