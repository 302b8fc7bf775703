using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The assumed-density filter of Heston's variance, with or without normal jumps in the price.</summary>
/// <remarks>
/// <para>
/// The filter carries the mean and the variance of the hidden variance V from bar to bar, and assumes that V has a
/// gamma distribution. Quadrature gives the density of a return and the moments of V given that return. The exact
/// conditional moments of the square-root process then predict the next bar. x is the diffusive part of the return in
/// a bar of D years, and e is exp(-meanReversion * D).
/// </para>
/// <code>
/// x           ~ Normal(0, V * D)
/// b           = leverage * volatilityOfVariance * (1 - e) / (meanReversion * D)
/// E[V' | V,x] = varianceMean * (1 - e) + e * V + b * x
/// Var[V' | V] = volatilityOfVariance^2 * (1 - e) / meanReversion * (e * V + varianceMean * (1 - e) / 2)
/// </code>
/// <para>Each lane of the vectors filters the same returns with other parameter values.</para>
/// <para>Source: D. S. Bates, "Maximum likelihood estimation of latent affine processes", Review of Financial Studies
/// 19 (2006). This filter holds V constant within a bar, and uses quadrature instead of Fourier inversion.</para>
/// </remarks>
internal sealed class VarianceFilter
{
    /// <summary>The largest number of jumps in a bar. Its term also stands for all larger numbers.</summary>
    private const int MaxJumps = 3;

    /// <summary>The largest exponent of a normal density, which keeps it above 0 for an extreme return.</summary>
    private const double MaxExponent = 500;

    private readonly GammaQuadrature _quadrature = new();
    private readonly JumpTerm[] _jumps;
    private readonly double _barYears;
    private readonly Vec _decay;
    private readonly Vec _inflow;
    private readonly Vec _leverage;
    private readonly Vec _noisePerVariance;
    private readonly Vec _constantNoise;
    private Vec _variance;

    /// <summary>Starts the filter at the stationary distribution.</summary>
    /// <param name="values">The values of <see cref="StochasticVarianceModel"/>.</param>
    /// <param name="barYears">The length of a bar.</param>
    public VarianceFilter(Vec[] values, double barYears)
    {
        var longRun = values[1];
        var reversion = values[2];
        var volatilityOfVariance = values[3];
        var reverted = -LaneMath.Expm1(-reversion * barYears);
        var noise = volatilityOfVariance * volatilityOfVariance / reversion;
        _barYears = barYears;
        _decay = 1 - reverted;
        _inflow = longRun * reverted;
        _leverage = values[4] * volatilityOfVariance * reverted / (reversion * barYears);
        _noisePerVariance = noise * reverted * _decay;
        _constantNoise = noise * reverted * _inflow / 2;
        _jumps = values.Length > 5
            ? CreateJumpTerms(values[0], values[5] * barYears, values[6], values[7])
            : [new JumpTerm(1, values[0], 0)];
        Mean = longRun;
        _variance = noise * longRun / 2;
    }

    /// <summary>The predicted mean of V in the next bar.</summary>
    public Vec Mean { get; private set; }

    /// <summary>The predicted standard deviation of V in the next bar, divided by its mean.</summary>
    public Vec Variation => Vec.Sqrt(Vec.Max(_variance, 0)) / Mean;

    /// <summary>Advances over a bar whose return is unknown.</summary>
    public void Skip()
    {
        _variance = _decay * _decay * _variance + _noisePerVariance * Mean + _constantNoise;
        Mean = _inflow + _decay * Mean;
    }

    /// <summary>Advances over a bar, and returns the log density of its return.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Vec Observe(double logReturn)
    {
        _quadrature.Select(Variation);
        Vec density = 0;
        Vec sumOfCurrent = 0;
        Vec sumOfNext = 0;
        Vec sumOfSquares = 0;
        for (var node = 0; node < GammaQuadrature.Count; node++)
        {
            var current = Mean * _quadrature.GetNode(node);
            var prior = _quadrature.GetWeight(node);
            var diffusion = current * _barYears;
            foreach (ref readonly var jump in _jumps.AsSpan())
            {
                var precision = 1 / (diffusion + jump.Variance);
                var residual = logReturn - jump.Mean;
                var exponent = Vec.Min(0.5 * residual * residual * precision, MaxExponent);
                var weight = prior * jump.Probability * Vec.Sqrt(precision) * LaneMath.Exp(-exponent);

                // Given the return and the number of jumps, the diffusive part is normal.
                var diffusiveShare = diffusion * precision;
                var next = _decay * current + _leverage * diffusiveShare * residual;
                density += weight;
                sumOfCurrent += weight * current;
                sumOfNext += weight * next;
                sumOfSquares += weight * (next * next + _leverage * _leverage * diffusiveShare * jump.Variance);
            }
        }

        var filtered = sumOfCurrent / density;
        var predicted = sumOfNext / density;
        var ownNoise = Vec.Max(_noisePerVariance - _leverage * _leverage * _barYears, 0);
        _variance = sumOfSquares / density - predicted * predicted + ownNoise * filtered + _constantNoise;

        // The linear effect of the return could make the variance negative, which the process does not allow.
        Mean = _inflow + Vec.Max(predicted, 0.01 * filtered);
        return LaneMath.Log(Gaussian.DensityAtZero * density);
    }

    private static JumpTerm[] CreateJumpTerms(Vec mean, Vec expectedJumps, Vec jumpMean, Vec jumpDeviation)
    {
        var terms = new JumpTerm[MaxJumps + 1];
        var probability = LaneMath.Exp(-expectedJumps);
        Vec remaining = 1;
        for (var jumps = 0; jumps <= MaxJumps; jumps++)
        {
            var weight = jumps < MaxJumps ? probability : Vec.Max(remaining, probability);
            var centre = mean + (jumps - expectedJumps) * jumpMean;
            terms[jumps] = new JumpTerm(weight, centre, jumps * jumpDeviation * jumpDeviation);
            remaining -= probability;
            probability *= expectedJumps / (jumps + 1);
        }

        return terms;
    }

    /// <summary>The probability of a number of jumps, the mean of the return and the variance of the jumps.</summary>
    private readonly record struct JumpTerm(Vec Probability, Vec Mean, Vec Variance);
}
