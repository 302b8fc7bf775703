namespace ScenarioGrid.Models.Formulas.Queueing;

/// <summary>Quantiles of a time known by its mean and variance, as those of a gamma distribution.</summary>
/// <remarks>
/// <code>
/// k = mean^2/variance,   quantile = mean (1 - 1/(9k) + z/(3 sqrt k))^3,   z the normal quantile
/// </code>
/// <para>Services in a row are exactly gamma. For k = 1, exponential, the 99 % quantile is 0.2 % too high and the
/// median 1.3 %. Below k = 0.15 the curve is used at k = 0.15. Source: Wilson and Hilferty, "The distribution of
/// chi-square" (1931).</para>
/// </remarks>
public static class GammaTime
{
    /// <summary>Least shape at which the cube is still near the quantile.</summary>
    private const double ShapeLeast = 0.15;

    /// <summary>Time at a normal quantile; 0 where the mean is.</summary>
    /// <param name="mean">Seconds, at least 0.</param>
    /// <param name="variance">Square seconds, at least 0.</param>
    /// <param name="z">Normal quantile of the probability.</param>
    public static Vec Quantile(Vec mean, Vec variance, Vec z)
    {
        var spread = Vec.Max(variance, 1e-300);
        var shape = Vec.Clamp(mean * mean / spread, ShapeLeast, 1e12);
        var root = 1 - 1 / (9 * shape) + z / (3 * Vec.Sqrt(shape));
        var scale = Vec.Max(mean, 0);
        return Vec.Where(root > 0, scale * root * root * root);
    }

    /// <summary>Chance to take longer than <paramref name="seconds"/>: the inverse of the quantile.</summary>
    public static Vec Tail(Vec mean, Vec variance, Vec seconds)
    {
        var shape = Vec.Clamp(mean * mean / Vec.Max(variance, 1e-300), ShapeLeast, 1e12);
        var ratio = Vec.Clamp(seconds / Vec.Max(mean, 1e-300), 1e-300, 1e12);
        var root = LaneMath.Pow(ratio, 1.0 / 3);
        var z = (root - 1 + 1 / (9 * shape)) * 3 * Vec.Sqrt(shape);
        return Gaussian.Cdf(-Vec.Clamp(z, -30.0, 30));
    }
}
