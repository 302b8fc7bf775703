using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// One step of Andersen's quadratic-exponential (QE) scheme for the Heston variance and log price, with the martingale
/// correction that makes the expected price exact.
/// </summary>
/// <remarks>
/// <para>
/// The variance follows dV = k (theta - V) dt + xi sqrt(V) dW and has the correlation rho with the price. The step is D
/// years long, U is uniform, Z is standard normal, and c is a multiplier on the volatility of the price.
/// </para>
/// <code>
/// e  = exp(-k D),  m = theta + (V - theta) e,  s2 = V xi^2 e (1-e)/k + theta xi^2 (1-e)^2/(2k),  psi = s2/m^2
/// psi at most 1.5:  b2 = 2/psi - 1 + sqrt(2/psi) sqrt(2/psi - 1),  a = m/(1 + b2),  V' = a (b + Ninv(U))^2
/// psi above 1.5:    q = (psi-1)/(psi+1),  beta = (1-q)/m,  V' = 0 if U at most q, else ln((1-q)/(1-U))/beta
/// K1 = c D k rho/(2 xi) - c^2 D/4 - c rho/xi,   K2 = the same + 2 c rho/xi,   K3 = K4 = c^2 D (1 - rho^2)/2
/// A  = K2 + K4/2,   K0 = -ln M - (K1 + K3/2) V,   M = E exp(A V') :
///      exp(A b2 a/(1 - 2 A a))/sqrt(1 - 2 A a)   or   q + beta (1-q)/(beta - A)
/// x' = x + K0 + K1 V + K2 V' + sqrt(K3 V + K4 V') Z                so that E exp(x' - x) = 1
/// </code>
/// <para>
/// If A is so large that the expected price is infinite (rho above 0, k D above 10 and a large multiplier), the result
/// is NaN and the simulation of the configuration fails.
/// </para>
/// <para>Source: L. Andersen, "Simple and efficient simulation of the Heston stochastic volatility model", Journal of
/// Computational Finance 11 (2008), sections 3.2 and 4.3. The multiplier applies the same scheme to c^2 V, whose
/// volatility of variance is c xi.</para>
/// </remarks>
internal readonly struct QuadraticExponential
{
    /// <summary>Value of psi at which the scheme switches from the quadratic to the exponential branch.</summary>
    private const double CriticalPsi = 1.5;

    private readonly double _decay;
    private readonly double _mean;
    private readonly double _spread;
    private readonly double _floor;
    private readonly double _slope;
    private readonly double _drift;
    private readonly double _pull;
    private readonly double _noise;

    /// <summary>Precomputes the coefficients for a step of the given length.</summary>
    /// <param name="years">Length of the step, above 0.</param>
    /// <param name="reversion">Speed of mean reversion k, per year; above 0.</param>
    /// <param name="mean">Long-run variance theta, per year; above 0.</param>
    /// <param name="volatility">Volatility of the variance xi, above 0.</param>
    /// <param name="correlation">Correlation rho, in [-1, 1].</param>
    public QuadraticExponential(double years, double reversion, double mean, double volatility, double correlation)
    {
        var reverted = -LaneMath.Expm1(-reversion * years);
        var decay = 1 - reverted;
        var variance = volatility * volatility;
        _decay = decay;
        _mean = mean * reverted;
        _spread = variance * decay * reverted / reversion;
        _floor = mean * variance * reverted * reverted / (2 * reversion);
        _slope = correlation / volatility;
        _drift = years * reversion * correlation / (2 * volatility);
        _pull = years / 4;
        _noise = years * (1 - correlation * correlation) / 2;
    }

    /// <summary>Advances the variance by one step and returns the change of the log price.</summary>
    /// <param name="variance">Variance V, at least 0. It is replaced by V'.</param>
    /// <param name="uniform">Uniform variate U, in (0, 1).</param>
    /// <param name="multiple">Volatility multiplier c, at least 0.</param>
    /// <param name="normal">Standard normal variate Z.</param>
    /// <param name="jumpVariance">Variance of the tick's jumps, which Z also drives.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec Advance(ref Vec variance, Vec uniform, Vec multiple, Vec normal, Vec jumpVariance = default)
    {
        var v = variance;
        var varianceMultiple = multiple * multiple;
        var k2 = multiple * (_drift + _slope) - varianceMultiple * _pull;
        var k3 = varianceMultiple * _noise;
        var m = _mean + _decay * v;
        var psi = (_spread * v + _floor) / (m * m);
        var next = Draw(m, psi, uniform, k2 + 0.5 * k3, out var logMoment);
        variance = next;
        return k2 * next - logMoment - 0.5 * k3 * v + Vec.Sqrt(k3 * (v + next) + jumpVariance) * normal;
    }

    /// <summary>Draws V' and computes the log of its moment generating function at a.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Draw(Vec m, Vec psi, Vec uniform, Vec a, out Vec logMoment)
    {
        var isQuadratic = psi <= CriticalPsi;
        if (isQuadratic.All)
        {
            return DrawQuadratic(m, psi, uniform, a, out logMoment);
        }

        var high = DrawExponential(m, psi, uniform, a, out logMoment);
        if (isQuadratic.None)
        {
            return high;
        }

        var low = DrawQuadratic(m, Vec.Min(psi, CriticalPsi), uniform, a, out var logLow);
        logMoment = Vec.Select(isQuadratic, logLow, logMoment);
        return Vec.Select(isQuadratic, low, high);
    }

    private static Vec DrawQuadratic(Vec m, Vec psi, Vec uniform, Vec a, out Vec logMoment)
    {
        var two = 2 / psi;
        var b2 = two - 1 + Vec.Sqrt(two) * Vec.Sqrt(two - 1);
        var scale = m / (1 + b2);
        var left = 1 - 2 * a * scale;
        logMoment = a * b2 * scale / left - 0.5 * LaneMath.Log(left);
        var root = Vec.Sqrt(b2) + Gaussian.Inverse(uniform);
        return scale * root * root;
    }

    private static Vec DrawExponential(Vec m, Vec psi, Vec uniform, Vec a, out Vec logMoment)
    {
        var pZero = (psi - 1) / (psi + 1);
        var pPositive = 1 - pZero;
        var beta = pPositive / m;
        logMoment = LaneMath.Log(pZero + beta * pPositive / Vec.Select(a < beta, beta - a, double.NaN));
        return Vec.Where(uniform > pZero, LaneMath.Log(pPositive / (1 - uniform)) / beta);
    }
}
