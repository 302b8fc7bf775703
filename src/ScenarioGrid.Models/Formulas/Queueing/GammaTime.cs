namespace ScenarioGrid.Models.Formulas.Queueing;

/// <summary>
/// A gamma approximation of a duration with known mean and variance, using the Wilson-Hilferty transformation.
/// </summary>
/// <remarks>
/// <para>Let k be the shape of the gamma distribution, and z the standard normal quantile of the probability.</para>
/// <code>
/// k        = mean^2 / variance
/// quantile = mean * (1 - 1 / (9 * k) + z / (3 * sqrt(k)))^3
/// </code>
/// <para>
/// A sum of identical exponential service times is exactly gamma distributed. For k = 1 (exponential), the
/// approximation overstates the 99th percentile by 0.2 % and the median by 1.3 %. Shapes below 0.15 are raised to 0.15.
/// Source: Wilson and Hilferty, "The distribution of chi-square" (1931).
/// </para>
/// </remarks>
internal static class GammaTime
{
    /// <summary>Smallest shape for which the approximation is still close to the true quantile.</summary>
    private const double MinShape = 0.15;

    /// <summary>
    /// Returns the quantile of the duration that corresponds to a normal quantile, or 0 if the mean is 0.
    /// </summary>
    /// <param name="mean">Mean in seconds, at least 0.</param>
    /// <param name="variance">Variance in seconds squared, at least 0.</param>
    /// <param name="z">Normal quantile of the probability.</param>
    public static Vec Quantile(Vec mean, Vec variance, Vec z)
    {
        var positiveVariance = Vec.Max(variance, 1e-300);
        var shape = Vec.Clamp(mean * mean / positiveVariance, MinShape, 1e12);
        var root = 1 - 1 / (9 * shape) + z / (3 * Vec.Sqrt(shape));
        var scale = Vec.Max(mean, 0);
        return Vec.Where(root > 0, scale * root * root * root);
    }

    /// <summary>
    /// Returns the probability that the duration exceeds <paramref name="seconds"/>, by inverting
    /// <see cref="Quantile"/>.
    /// </summary>
    public static Vec Tail(Vec mean, Vec variance, Vec seconds)
    {
        var (slope, offset) = GetNormalScore(mean, variance);
        var z = slope * LaneMath.Pow(Vec.Max(seconds, 1e-300), 1.0 / 3) + offset;
        return Gaussian.Cdf(-Vec.Clamp(z, -30.0, 30));
    }

    /// <summary>Returns the line that maps the cube root of the duration to a standard normal variable.</summary>
    public static (Vec Slope, Vec Offset) GetNormalScore(Vec mean, Vec variance)
    {
        var shape = Vec.Clamp(mean * mean / Vec.Max(variance, 1e-300), MinShape, 1e12);
        var scale = 3 * Vec.Sqrt(shape);
        return (scale * LaneMath.Pow(Vec.Max(mean, 1e-300), -1.0 / 3), (1 / (9 * shape) - 1) * scale);
    }
}
