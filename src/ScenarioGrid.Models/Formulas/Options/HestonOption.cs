using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>How the variance of a price moves: back to a mean, by its own noise.</summary>
/// <param name="Speed">Speed k of its return, per year.</param>
/// <param name="Mean">Variance m per year that it returns to.</param>
/// <param name="Volatility">Volatility x of the variance; 0 for one that is known.</param>
/// <param name="Correlation">Correlation r of the noises of price and variance.</param>
public readonly record struct VarianceLaw(double Speed, double Mean, double Volatility, double Correlation);

/// <summary>European options on a price whose variance is random, and which may jump.</summary>
/// <remarks>
/// <code>
/// call  = F - sqrt(F K) / pi  integral over u from 0 of  Re(e^(i u ln(F/K)) phi(u - i/2)) / (u^2 + 1/4)
/// u     = sinh(y) / 2, in steps of 0.08 of y
/// phi   = exp(A + B v + l T (E e^(i u J) - 1 - i u (E e^J - 1)))               v: variance per year now
/// B     = -n / (b + d) (1 - e^(-dT)) / (1 - g e^(-dT)),   n = i u + u^2,  b = k - r x i u,  d = sqrt(b^2 + x^2 n)
/// A     = -k m (n T / (b + d) + 2 / x^2 ln((1 - g e^(-dT)) / (1 - g))),                  g = (b - d) / (b + d)
/// </code>
/// <para>What depends on u alone is worked out once, so that a price costs an exponential and a cosine a node. The
/// substitution makes the integrand fall doubly exponentially, and the rule of equal steps nearly exact: errors are
/// below 1e-13 of the forward, and 1e-8 where the variance is wildest or the strike 8 deviations away.</para>
/// <para>Sources: S. Heston, "A closed-form solution for options with stochastic volatility", Review of Financial
/// Studies 6 (1993), in the form of H. Albrecher and others, "The little Heston trap" (2007), here without its
/// cancellation at a small x; A. Lewis, "Option valuation under stochastic volatility" (2000); D. Bates, "Jumps and
/// stochastic volatility" (1996).</para>
/// </remarks>
public sealed class HestonOption
{
    private const double Step = 0.08;
    private const int NodesMax = 250;

    private readonly List<Node> _nodes = [];

    /// <param name="years">Time to expiry, positive.</param>
    /// <param name="variance">How the variance moves.</param>
    /// <param name="intensity">Expected jumps per year.</param>
    /// <param name="jumps">Their sizes.</param>
    /// <param name="least">Least variance per year that will be asked for; less of it makes the integral
    /// longer.</param>
    public HestonOption(double years, VarianceLaw variance, double intensity, NormalJumps jumps, double least)
    {
        for (var n = 0; n < NodesMax; n++)
        {
            var grown = LaneMath.Exp(n * Step);
            var (u, cosine) = (0.25 * (grown - 1 / grown), 0.5 * (grown + 1 / grown));

            // i (u - i/2), and what the price gains by jumps in the mean.
            var z = new ComplexNumber(0.5, u);
            var (constant, slope) = Exponent(years, z, variance);
            var jump = ComplexNumber.Exp(z * jumps.Mean + z * z * (0.5 * jumps.Deviation * jumps.Deviation));
            constant += intensity * years * (jump - 1 - z * jumps.Growth);
            var weight = (n == 0 ? 1 : 2) * Step / (Math.PI * cosine);
            _nodes.Add(new Node(u, weight, constant, slope));
            if (constant.Real + slope.Real * least + LaneMath.Log(weight) < -40)
            {
                break;
            }
        }
    }

    /// <summary>What calls (sign 1) or puts (-1) are worth at a variance per year now, undiscounted.</summary>
    public Vec Price(Vec forward, Vec strike, Vec variance, Vec sign)
    {
        Vec log = LaneMath.Log(forward / strike), sum = 0;
        foreach (var node in _nodes)
        {
            var size = LaneMath.Exp(node.Constant.Real + node.Slope.Real * variance);
            var angle = node.Frequency * log + node.Constant.Imaginary + node.Slope.Imaginary * variance;
            sum += node.Weight * size * Trigonometry.Cos(angle);
        }

        var call = forward - Vec.Sqrt(forward * strike) * sum;
        return Vec.Max(Vec.Select(sign > 0, call, call - forward + strike), 0);
    }

    /// <summary>Log of the characteristic function: constant + slope v.</summary>
    private static (ComplexNumber Constant, ComplexNumber Slope) Exponent(double years, ComplexNumber z, VarianceLaw p)
    {
        var square = p.Volatility * p.Volatility;
        ComplexNumber n = z - z * z, b = p.Speed - p.Correlation * p.Volatility * z;
        ComplexNumber d = ComplexNumber.Sqrt(b * b + square * n), sum = b + d;
        ComplexNumber g = -square * n / (sum * sum), fading = ComplexNumber.Exp(-d * years);

        // ln(1 + x^2 y) / x^2, which is y where the variance has no noise.
        var y = -n / (sum * sum) * (1 - fading) / (1 - g);
        var log = square > 0 ? ComplexNumber.Log1p(square * y) / square : y;
        return (-p.Speed * p.Mean * (n * years / sum + 2 * log), -n / sum * (1 - fading) / (1 - g * fading));
    }

    private readonly record struct Node(double Frequency, double Weight, ComplexNumber Constant, ComplexNumber Slope);
}
