using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>
/// Value at risk and expected shortfall of a Merton jump-diffusion return, and their comparison with a normal return of
/// the same mean and variance.
/// </summary>
/// <remarks>
/// <para>
/// Given n jumps, which has the probability w(n), the log return is normal with the mean m(n) and the standard
/// deviation s(n). N is the standard normal distribution function, and N' its density. The quantile x is the return at
/// which the distribution function equals the tail probability q.
/// </para>
/// <code>
/// count     = intensity * years
/// w(n)      = exp(-count) * count^n / n!
/// m(n)      = -volatility^2 * years / 2 - count * jumps.Growth + n * jumps.Mean
/// s(n)^2    = volatility^2 * years + n * jumps.Deviation^2
/// z(n)      = (x - m(n)) / s(n)
/// q         = sum over n of w(n) * N(z(n))
/// shortfall = -(sum over n of w(n) * (m(n) * N(z(n)) - s(n) * N'(z(n)))) / q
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

    /// <param name="years">Horizon of the return, positive.</param>
    /// <param name="volatility">Volatility of the diffusion alone.</param>
    /// <param name="intensity">Expected jumps per year.</param>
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
