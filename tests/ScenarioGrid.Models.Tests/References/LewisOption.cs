namespace ScenarioGrid.Models.Tests.References;

/// <summary>Lewis's formula for European options on any price with a known characteristic function.</summary>
/// <remarks>
/// <para>K is the strike, i the imaginary unit, and f the characteristic function of ln(price at maturity / F).</para>
/// <code>
/// F        = spot * exp((rate - yield) * years)
/// integral = integral over u &gt; 0 of Re(exp(i * u * ln(F / K)) * f(u - i/2)) / (u^2 + 1/4)
/// call     = exp(-rate * years) * (F - sqrt(F * K) / pi * integral)
/// </code>
/// <para>
/// The integrand is even and analytic for |Im u| below 1/2, so the trapezoidal rule with step h has an error of
/// e^(-pi/h). With h = 1/16, this is below double precision. The sum stops when its terms become negligible.
/// </para>
/// <para>Source: A. L. Lewis, "A simple option formula for general jump-diffusion and other exponential Levy processes"
/// (2001), equation 3.11.</para>
/// </remarks>
public static class LewisOption
{
    private const double Step = 1.0 / 16;

    /// <summary>Number of consecutive negligible terms that ends the sum.</summary>
    private const int NegligibleTerms = 64;

    /// <summary>Maximum number of terms.</summary>
    private const int MaxTerms = 400_000;

    /// <summary>Returns the price of a call.</summary>
    /// <param name="spot">Current price, above 0.</param>
    /// <param name="strike">Strike, above 0.</param>
    /// <param name="years">Time to maturity, at least 0.</param>
    /// <param name="rate">Risk-free rate per year, continuously compounded.</param>
    /// <param name="yield">Yield of the asset per year, continuously compounded.</param>
    /// <param name="characteristic">Characteristic function of ln(price / forward) at maturity.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double Call(
        double spot, double strike, double years, double rate, double yield,
        Func<ComplexNumber, ComplexNumber> characteristic)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(spot);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(strike);
        ArgumentOutOfRangeException.ThrowIfNegative(years);
        ArgumentNullException.ThrowIfNull(characteristic);
        var forward = spot * LaneMath.Exp((rate - yield) * years);
        var logMoneyness = LaneMath.Log(forward / strike);
        var sum = 0.5 * Term(0, logMoneyness, characteristic);
        var negligible = 0;
        for (var n = 1; n < MaxTerms && negligible < NegligibleTerms; n++)
        {
            var term = Term(n * Step, logMoneyness, characteristic);
            sum += term;
            negligible = Math.Abs(term) < 1e-19 ? negligible + 1 : 0;
        }

        return LaneMath.Exp(-rate * years) * (forward - Math.Sqrt(forward * strike) / Math.PI * sum * Step);
    }

    private static double Term(double u, double logMoneyness, Func<ComplexNumber, ComplexNumber> characteristic)
    {
        var phase = ComplexNumber.Exp(ComplexNumber.I * (u * logMoneyness));
        return (phase * characteristic(new ComplexNumber(u, -0.5))).Real / (u * u + 0.25);
    }
}
