using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>Parameters of the mean-reverting variance process in the Heston model.</summary>
/// <param name="Speed">Speed k of mean reversion, per year.</param>
/// <param name="Mean">Long-run variance m, per year.</param>
/// <param name="Volatility">Volatility x of the variance; 0 makes the variance deterministic.</param>
/// <param name="Correlation">Correlation r between the shocks to the price and to the variance.</param>
internal readonly record struct HestonParameters(double Speed, double Mean, double Volatility, double Correlation);

/// <summary>
/// European option prices in the Heston stochastic volatility model, with optional jumps (the Bates model).
/// </summary>
/// <remarks>
/// <para>
/// F is the forward, K the strike, T the years to expiry and v the current variance. J is the log size of a jump, and i
/// the imaginary unit. The symbols k, m, x and r are defined in <see cref="HestonParameters"/>. The price is an
/// integral over the characteristic function phi of the log return:
/// </para>
/// <code>
/// call   = F - sqrt(F * K) / pi * integral over u &gt; 0 of Re(exp(i * u * ln(F/K)) * phi(u - i/2)) / (u^2 + 1/4)
/// phi(u) = exp(A + B * v + intensity * T * (E[exp(i * u * J)] - 1 - i * u * (E[exp(J)] - 1)))
/// n      = i * u + u^2
/// b      = k - r * x * i * u
/// d      = sqrt(b^2 + x^2 * n)
/// g      = (b - d) / (b + d)
/// A      = -k * m * (n * T / (b + d) + 2 / x^2 * ln((1 - g * exp(-d * T)) / (1 - g)))
/// B      = -n / (b + d) * (1 - exp(-d * T)) / (1 - g * exp(-d * T))
/// </code>
/// <para>
/// The substitution u = sinh(y) / 2 makes the integrand decay double-exponentially, so the trapezoidal rule in y is
/// nearly exact. Terms that depend only on u are precomputed, so a price costs one exponential and one cosine per node.
/// Errors are below 1e-13 of the forward, and below 1e-8 for the most volatile variance or for strikes 8 standard
/// deviations from the forward.
/// </para>
/// <para>Sources: S. Heston, "A closed-form solution for options with stochastic volatility", Review of Financial
/// Studies 6 (1993), in the form of H. Albrecher and others, "The little Heston trap" (2007), here without its
/// cancellation at a small x; A. Lewis, "Option valuation under stochastic volatility" (2000); D. Bates, "Jumps and
/// stochastic volatility" (1996).</para>
/// </remarks>
internal sealed class HestonOption
{
    private const double Step = 0.08;
    private const int MaxNodes = 250;

    private readonly List<Node> _nodes = [];

    /// <param name="years">Time to expiry, positive.</param>
    /// <param name="variance">Parameters of the variance process.</param>
    /// <param name="intensity">Expected jumps per year.</param>
    /// <param name="jumps">Distribution of the jump sizes.</param>
    /// <param name="minVariance">
    /// Smallest variance per year at which options will be priced. A smaller value needs more integration nodes.
    /// </param>
    public HestonOption(
        double years, HestonParameters variance, double intensity, NormalJumps jumps, double minVariance)
    {
        for (var n = 0; n < MaxNodes; n++)
        {
            var expY = LaneMath.Exp(n * Step);
            var u = 0.25 * (expY - 1 / expY);
            var coshY = 0.5 * (expY + 1 / expY);

            // z = i * (u - i/2). The jump term is compensated by the mean relative jump size.
            var z = new ComplexNumber(0.5, u);
            var (constant, slope) = Exponent(years, z, variance);
            var jump = ComplexNumber.Exp(z * jumps.Mean + z * z * (0.5 * jumps.Deviation * jumps.Deviation));
            constant += intensity * years * (jump - 1 - z * jumps.Growth);
            var weight = (n == 0 ? 1 : 2) * Step / (Math.PI * coshY);
            _nodes.Add(new Node(u, weight, constant, slope));
            if (constant.Real + slope.Real * minVariance + LaneMath.Log(weight) < -40)
            {
                break;
            }
        }
    }

    /// <summary>
    /// Returns the undiscounted price of a call (sign 1) or a put (sign -1) at the current variance per year.
    /// </summary>
    public Vec Price(Vec forward, Vec strike, Vec variance, Vec sign)
    {
        var logMoneyness = LaneMath.Log(forward / strike);
        Vec sum = 0;
        foreach (var node in _nodes)
        {
            var size = LaneMath.Exp(node.Constant.Real + node.Slope.Real * variance);
            var angle = node.Frequency * logMoneyness + node.Constant.Imaginary + node.Slope.Imaginary * variance;
            sum += node.Weight * size * Trigonometry.Cos(angle);
        }

        var call = forward - Vec.Sqrt(forward * strike) * sum;
        return Vec.Max(Vec.Select(sign > 0, call, call - forward + strike), 0);
    }

    /// <summary>Returns A and B, so that the log of the characteristic function without jumps is A + B * v.</summary>
    private static (ComplexNumber Constant, ComplexNumber Slope) Exponent(
        double years, ComplexNumber z, HestonParameters p)
    {
        var square = p.Volatility * p.Volatility;
        var n = z - z * z;
        var b = p.Speed - p.Correlation * p.Volatility * z;
        var d = ComplexNumber.Sqrt(b * b + square * n);
        var sum = b + d;
        var g = -square * n / (sum * sum);
        var decay = ComplexNumber.Exp(-d * years);

        // ln(1 + x^2 * y) / x^2, which tends to y as the volatility x of the variance tends to 0.
        var y = -n / (sum * sum) * (1 - decay) / (1 - g);
        var log = square > 0 ? ComplexNumber.Log1p(square * y) / square : y;
        return (-p.Speed * p.Mean * (n * years / sum + 2 * log), -n / sum * (1 - decay) / (1 - g * decay));
    }

    private readonly record struct Node(double Frequency, double Weight, ComplexNumber Constant, ComplexNumber Slope);
}
