using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>
/// Value at risk and expected shortfall of a Merton jump-diffusion return, and their comparison with a normal return of
/// the same mean and variance.
/// </summary>
/// <remarks>
/// <code>
/// P(r &lt; x) = sum_n w_n N(z_n),  w_n = e^(-l h) (l h)^n / n!,  z_n = (x - m_n) / s_n
/// m_n      = (-sigma^2/2 - l k) h + n m,   s_n^2 = sigma^2 h + n d^2
/// shortfall = -sum_n w_n (m_n N(z_n) - s_n N'(z_n)) / q   at the x with P(r &lt; x) = q
/// </code>
/// <para>
/// Source: derived for this project from the mixture of normals in R. C. Merton, "Option pricing when underlying stock
/// returns are discontinuous" (1976).
/// </para>
/// </remarks>
internal sealed class JumpTail
{
    private const int BisectionSteps = 60;

    private readonly List<MixtureComponent> _parts = [];
    private readonly double _mean;
    private readonly double _deviation;

    /// <param name="years">Horizon h of the return, positive.</param>
    /// <param name="volatility">Volatility sigma of the diffusion alone.</param>
    /// <param name="intensity">Expected jumps l per year.</param>
    /// <param name="jumps">Distribution of the jump sizes.</param>
    public JumpTail(double years, double volatility, double intensity, NormalJumps jumps)
    {
        var variance = volatility * volatility * years;
        var count = intensity * years;
        var drift = -variance / 2 - count * jumps.Growth;

        // The Poisson weights start at zero jumps. If that weight would underflow, they start 10 deviations below the
        // mean.
        var first = count < 700 ? 0 : (int)(count - 10 * Math.Sqrt(count));
        var weight = LaneMath.Exp(first == 0 ? -count : Stirling.LogPoissonTerm(first, count));
        for (var n = first; n <= count || weight > 1e-18; n++)
        {
            var deviation = Math.Sqrt(variance + n * jumps.Deviation * jumps.Deviation);
            _parts.Add(new(weight, drift + n * jumps.Mean, Math.Max(deviation, 1e-12)));
            weight *= count / (n + 1);
        }

        _mean = drift + count * jumps.Mean;
        _deviation = Math.Sqrt(variance + count * jumps.Variance);
    }

    /// <summary>Returns the expected shortfall of the log return for a tail probability q, such as 0.01.</summary>
    public double ExpectedShortfall(double tailProbability)
    {
        var x = -ValueAtRisk(tailProbability);
        return -_parts.Sum(part =>
        {
            var z = (x - part.Mean) / part.Deviation;
            return part.Weight * (part.Mean * Gaussian.Cdf(z) - part.Deviation * Gaussian.Density(z)[0]);
        }) / tailProbability;
    }

    /// <summary>
    /// Returns the value at risk of the log return: the loss that is exceeded with the given probability.
    /// </summary>
    public double ValueAtRisk(double tailProbability)
    {
        var low = _mean - _deviation / Math.Sqrt(tailProbability);
        var high = _mean + _deviation / Math.Sqrt(tailProbability);
        for (var step = 0; step < BisectionSteps; step++)
        {
            var middle = (low + high) / 2;
            var below = _parts.Sum(part => part.Weight * Gaussian.Cdf((middle - part.Mean) / part.Deviation));
            (low, high) = below < tailProbability ? (middle, high) : (low, middle);
        }

        return -high;
    }

    /// <summary>
    /// Returns the expected shortfall divided by that of a normal return, or 1 if the return has no variance.
    /// </summary>
    public double ShortfallRatio(double tailProbability)
    {
        var normal = _deviation * Gaussian.Density(Gaussian.Inverse(tailProbability))[0] / tailProbability - _mean;
        return _deviation > 0 && normal > 0 ? ExpectedShortfall(tailProbability) / normal : 1;
    }

    /// <summary>The normal distribution of the return for one number of jumps, with its Poisson weight.</summary>
    private readonly record struct MixtureComponent(double Weight, double Mean, double Deviation);
}
