using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>How much worse the worst days are with jumps than a normal return of the same mean and variance
/// says.</summary>
/// <remarks>
/// <code>
/// P(r &lt; x) = sum_n w_n N(z_n),  w_n = e^(-l h) (l h)^n / n!,  z_n = (x - m_n) / s_n
/// m_n      = (-sigma^2/2 - l k) h + n m,   s_n^2 = sigma^2 h + n d^2
/// shortfall = -sum_n w_n (m_n N(z_n) - s_n N'(z_n)) / q   at the x with P(r &lt; x) = q
/// </code>
/// <para>Source: a mixture of normals by the law of R. C. Merton, "Option pricing when underlying stock returns are
/// discontinuous" (1976); own derivation.</para>
/// </remarks>
public sealed class JumpTail
{
    private const int Halvings = 60;

    private readonly List<(double Weight, double Mean, double Deviation)> _parts = [];
    private readonly double _mean, _deviation;

    /// <param name="years">Time h of a return, positive.</param>
    /// <param name="volatility">Volatility sigma of the diffusion alone.</param>
    /// <param name="intensity">Expected jumps l per year.</param>
    /// <param name="jumps">Their sizes.</param>
    public JumpTail(double years, double volatility, double intensity, NormalJumps jumps)
    {
        var (variance, count) = (volatility * volatility * years, intensity * years);
        var drift = -variance / 2 - count * jumps.Growth;

        // The weights go up from that of no jump; where that is too small for a double, from where they begin to count.
        var first = count < 700 ? 0 : (int)(count - 10 * Math.Sqrt(count));
        var weight = LaneMath.Exp(first == 0 ? -count : Stirling.LogPoissonTerm(first, count));
        for (var n = first; n <= count || weight > 1e-18; n++)
        {
            var deviation = Math.Sqrt(variance + n * jumps.Deviation * jumps.Deviation);
            _parts.Add((weight, drift + n * jumps.Mean, Math.Max(deviation, 1e-12)));
            weight *= count / (n + 1);
        }

        _mean = drift + count * jumps.Mean;
        _deviation = Math.Sqrt(variance + count * jumps.Variance);
    }

    /// <summary>Mean loss of the worst share q of returns, such as 0.01, as a log.</summary>
    public double Shortfall(double share)
    {
        var x = -ValueAtRisk(share);
        return -_parts.Sum(part =>
        {
            var z = (x - part.Mean) / part.Deviation;
            return part.Weight * (part.Mean * Gaussian.Cdf(z) - part.Deviation * Gaussian.Density(z)[0]);
        }) / share;
    }

    /// <summary>Loss that a share of returns exceeds, as a log.</summary>
    public double ValueAtRisk(double share)
    {
        var (low, high) = (_mean - _deviation / Math.Sqrt(share), _mean + _deviation / Math.Sqrt(share));
        for (var step = 0; step < Halvings; step++)
        {
            var middle = (low + high) / 2;
            var below = _parts.Sum(part => part.Weight * Gaussian.Cdf((middle - part.Mean) / part.Deviation));
            (low, high) = below < share ? (middle, high) : (low, middle);
        }

        return -high;
    }

    /// <summary>The shortfall over that of a normal return; 1 where nothing moves.</summary>
    public double Multiple(double share)
    {
        var normal = _deviation * Gaussian.Density(Gaussian.Inverse(share))[0] / share - _mean;
        return _deviation > 0 && normal > 0 ? Shortfall(share) / normal : 1;
    }
}
