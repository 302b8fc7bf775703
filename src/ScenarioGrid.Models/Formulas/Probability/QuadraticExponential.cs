using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// One step of Andersen's quadratic-exponential (QE) scheme for the Heston variance and log price, with the martingale
/// correction that makes the expected price exact.
/// </summary>
/// <remarks>
/// <para>
/// The variance follows dV = k * (theta - V) * dt + xi * sqrt(V) * dW and has the correlation rho with the price. The
/// step is D years long, U is uniform, Z is standard normal, and c is a multiplier on the volatility of the price. The
/// next variance V' has the mean m and the variance s2:
/// </para>
/// <code>
/// decay = exp(-k * D)
/// m     = theta + (V - theta) * decay
/// s2    = V * xi^2 * decay * (1 - decay) / k + theta * xi^2 * (1 - decay)^2 / (2 * k)
/// psi   = s2 / m^2
/// </code>
/// <para>For psi up to 1.5, V' is the square of a shifted normal variate:</para>
/// <code>
/// b2 = 2 / psi - 1 + sqrt(2 / psi) * sqrt(2 / psi - 1)
/// V' = m / (1 + b2) * (sqrt(b2) + normal quantile of U)^2
/// </code>
/// <para>For a larger psi, V' is 0 with the probability q, and is otherwise exponential:</para>
/// <code>
/// q  = (psi - 1) / (psi + 1)
/// V' = max(ln((1 - q) / (1 - U)), 0) * m / (1 - q)
/// </code>
/// <para>The change of the log price is corrected so that the expected price stays the same:</para>
/// <code>
/// K2     = c * rho * (D * k / 2 + 1) / xi - c^2 * D / 4
/// K3     = c^2 * D * (1 - rho^2) / 2
/// A      = K2 + K3 / 2
/// change = K2 * V' - ln(E[exp(A * V')]) - K3 * V / 2 + sqrt(K3 * (V + V')) * Z
/// </code>
/// <para>
/// If A is so large that the expected price is infinite (rho above 0, k * D above 10 and a large multiplier), the
/// result is NaN and the simulation of the configuration ends with an error.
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
    private readonly double _meanIntercept;
    private readonly double _s2Slope;
    private readonly double _s2Intercept;
    private readonly double _rhoOverXi;
    private readonly double _drift;
    private readonly double _quarterStep;
    private readonly double _unitK3;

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
        _meanIntercept = mean * reverted;
        _s2Slope = variance * decay * reverted / reversion;
        _s2Intercept = mean * variance * reverted * reverted / (2 * reversion);
        _rhoOverXi = correlation / volatility;
        _drift = years * reversion * correlation / (2 * volatility);
        _quarterStep = years / 4;
        _unitK3 = years * (1 - correlation * correlation) / 2;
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
        var k2 = multiple * (_drift + _rhoOverXi) - varianceMultiple * _quarterStep;
        var k3 = varianceMultiple * _unitK3;
        var m = _meanIntercept + _decay * v;
        var psi = (_s2Slope * v + _s2Intercept) / (m * m);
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

        var exponential = DrawExponential(m, psi, uniform, a, out logMoment);
        if (isQuadratic.None)
        {
            return exponential;
        }

        var quadratic = DrawQuadratic(m, Vec.Min(psi, CriticalPsi), uniform, a, out var quadraticLogMoment);
        logMoment = Vec.Select(isQuadratic, quadraticLogMoment, logMoment);
        return Vec.Select(isQuadratic, quadratic, exponential);
    }

    private static Vec DrawQuadratic(Vec m, Vec psi, Vec uniform, Vec a, out Vec logMoment)
    {
        var twoOverPsi = 2 / psi;
        var b2 = twoOverPsi - 1 + Vec.Sqrt(twoOverPsi) * Vec.Sqrt(twoOverPsi - 1);
        var scale = m / (1 + b2);
        var denominator = 1 - 2 * a * scale;
        logMoment = a * b2 * scale / denominator - 0.5 * LaneMath.Log(denominator);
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
