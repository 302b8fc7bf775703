namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>The volatility that gives an option its price, wherever the price determines it.</summary>
/// <remarks>
/// <para>Out of the money, and in units of the lower of forward and strike, an option is worth b; with a = |ln(F / K)|,
/// s the deviation that is sought, h = a / s and t = s / 2:</para>
/// <code>
/// b      = N(t - h) - e^a N(-t - h) = N'(t - h) (Y(t - h) - Y(-t - h))
///          Y(z) = N(z) / N'(z), near the money by its Taylor series
/// first  : the deviation of a normal price, times 1 + s^2/24; above b = 1/2 from N(h - t) = (1 - b) / 2
/// steps  : three of Householder's third order for ln(b / (1 - b))
/// </code>
/// <para>Errors are below what 5 units in the last place of the price make, plus 5 in that of the result (20,000 random
/// options). Strikes may be up to 1e13 times the forward, and prices down to 1e-290 of it.</para>
/// <para>Sources: the choice of side and of the order of the steps after P. Jaeckel, "Let's be rational", Wilmott
/// (2015); s^2/24 is the first term of P. Hagan and others, "Managing smile risk", Wilmott (2002); the rest is own
/// derivation.</para>
/// </remarks>
public static class ImpliedVolatility
{
    private const int Steps = 3;
    private const double Least = 1e-100, GapMax = 1e13;

    private static ReadOnlySpan<double> NormalFit =>
    [
        0.8133039, 0.1479474, 0.06620157, -0.1371004, 0.1427739, 0.1024282, -0.1750197, -0.1131031, 0.1514052,
    ];

    /// <summary>Standard deviation of the log of the price at expiry, from the undiscounted price of a call (sign 1) or
    /// a put (-1); over the root of the years it is the volatility.</summary>
    /// <returns>0 for a price that is the intrinsic value, infinity for the most that an option can be worth, and NaN
    /// for what no volatility gives.</returns>
    public static Vec Deviation(Vec price, Vec forward, Vec strike, Vec sign)
    {
        var low = Vec.Min(forward, strike);
        var outside = price - Vec.Max(sign * (forward - strike), 0);
        Vec value = outside / low, rest = (low - outside) / low;

        // The logarithm of the ratio itself would lose what lies between strikes near the money.
        var gap = Vec.Abs(forward - strike) / low;
        var log = LaneMath.Log1p(gap);
        var s = First(log, gap, value, rest);
        for (var step = 0; step < Steps; step++)
        {
            s = Refine(s, log, value, rest);
        }

        var isKnown = (value > 0) & (rest > 0) & (low > 0) & (gap <= GapMax);
        var edge = Vec.Select(Vec.Equal(outside, 0), 0, Vec.Select(Vec.Equal(outside, low), double.PositiveInfinity,
            double.NaN));
        return Vec.Select(isKnown, s, Vec.Select(low > 0, edge, double.NaN));
    }

    private static Vec First(Vec log, Vec gap, Vec value, Vec rest)
    {
        // Normal prices: gap / deviation is a function of value / gap alone, here an own fit to 0.2 %.
        gap = Vec.Max(gap, Least);
        var w = LaneMath.Log1p(Vec.Min(gap * Gaussian.DensityAtZero / value, 1e300));
        var x = (w - 6) / (w + 6);
        Vec ratio = NormalFit[^1];
        for (var k = NormalFit.Length - 2; k >= 0; k--)
        {
            ratio = Vec.Fma(ratio, x, NormalFit[k]);
        }

        var normal = Vec.Max(log, Least) * Vec.Sqrt(1 + 0.5 * w) / (w * ratio);

        var z = -Gaussian.Inverse(0.5 * rest);
        return Vec.Select(value < 0.5, normal * (1 + normal * normal / 24), z + Vec.Sqrt(z * z + 2 * log));
    }

    private static Vec Refine(Vec s, Vec log, Vec value, Vec rest)
    {
        Vec h = log / s, t = 0.5 * s, d = t - h;
        var density = Gaussian.Density(d);

        // One density for both terms: its own rounding then moves s alone, and by no more than a unit.
        Vec tail = density * Gaussian.Mills(Vec.Abs(d)), far = density * Gaussian.Mills(t + h);
        Vec now = Vec.Select(d > 0, 1 - (tail + far), tail - far), left = Vec.Select(d > 0, tail + far, 1 - now);
        var isNear = (t < 0.5) & (log < 1);
        if (isNear.Any)
        {
            now = Vec.Select(isNear, density * Difference(h, t, log), now);
            left = Vec.Select(isNear, 1 - now, left);
        }

        // Derivatives by the log of s: of b over its first, then of ln b - ln(1 - b).
        var error = Vec.Select(value < 0.5, now - value, rest - left);
        Vec bend = h * h - t * t, turn = bend * bend - 3 * h * h - t * t;
        Vec p = density * s / now, q = density * s / left, first = p + q;
        var second = (p * (bend - p) + q * (bend + q)) / first;
        var third = (p * (turn - 3 * p * bend + 2 * p * p) + q * (turn + 3 * q * bend + 2 * q * q)) / first;
        var newton = -LaneMath.Log1p(error / (value * left)) / first;
        return s + s * newton * (1 + 0.5 * second * newton) / (1 + newton * (second + third * newton / 6));
    }

    /// <summary>Y(t - h) - Y(-t - h): twice the odd terms of the series around -h, whose derivatives follow from one
    /// another by Y' = 1 + z Y.</summary>
    private static Vec Difference(Vec h, Vec t, Vec log)
    {
        Vec even = Gaussian.Mills(h), odd = t * (1 - h * even), sum = odd, half = 0.5 * log, square = t * t;
        for (var n = 1; n < 21; n += 2)
        {
            even = (square * even - half * odd) * (1.0 / (n + 1));
            odd = (square * odd - half * even) * (1.0 / (n + 2));
            sum += odd;
        }

        return 2 * sum;
    }
}
