namespace ScenarioGrid.Models.Tests.References;

/// <summary>Merton's series for European options under a jump diffusion.</summary>
/// <remarks>
/// <para>The price is the discounted average of Black-76 prices over a Poisson number n of jumps. Given n:</para>
/// <code>
/// growth       = exp(mean + deviation^2 / 2) - 1
/// forward      = spot * exp((rate - intensity * growth) * years) * (1 + growth)^n
/// log variance = volatility^2 * years + n * deviation^2
/// </code>
/// <para>
/// Given n jumps, the log price is normal, so the series is exact. Terms are added until they become negligible.
/// </para>
/// <para>Source: R. C. Merton, "Option pricing when underlying stock returns are discontinuous", Journal of Financial
/// Economics 3 (1976), equation 16.</para>
/// </remarks>
public static class MertonOption
{
    /// <summary>
    /// Largest expected number of jumps until maturity. Beyond it, the first Poisson weight underflows.
    /// </summary>
    public const double MaxExpectedJumps = 700;

    /// <summary>Returns the price of a call.</summary>
    /// <param name="spot">Current price, above 0.</param>
    /// <param name="strike">Strike, above 0, in the unit of the spot.</param>
    /// <param name="years">Time to maturity in years, at least 0.</param>
    /// <param name="rate">Risk-free rate per year, continuously compounded.</param>
    /// <param name="volatility">Volatility of the diffusion, at least 0.</param>
    /// <param name="intensity">Expected jumps per year, at least 0.</param>
    /// <param name="mean">Mean of the log of a jump.</param>
    /// <param name="deviation">Standard deviation of the log of a jump, at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// An argument is out of range, or too many jumps are expected.
    /// </exception>
    public static double Call(
        double spot, double strike, double years, double rate, double volatility, double intensity, double mean,
        double deviation)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(spot);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(strike);
        ArgumentOutOfRangeException.ThrowIfNegative(years);
        ArgumentOutOfRangeException.ThrowIfNegative(volatility);
        ArgumentOutOfRangeException.ThrowIfNegative(intensity);
        ArgumentOutOfRangeException.ThrowIfNegative(deviation);
        var jumps = intensity * years;
        ArgumentOutOfRangeException.ThrowIfGreaterThan(jumps, MaxExpectedJumps, nameof(intensity));

        var logMean = mean + deviation * deviation / 2;
        var growth = rate - intensity * MertonCumulants.Growth(mean, deviation);
        var logForward = LaneMath.Log(spot / strike) + growth * years;
        var diffusion = volatility * volatility * years;
        var weight = LaneMath.Exp(-jumps);
        var sum = 0.0;
        var missing = 1.0;
        for (var n = 0; weight > 0 && (n <= jumps || missing > 1e-17 || weight > 1e-18); n++)
        {
            sum += weight * Black(logForward + n * logMean, Math.Sqrt(diffusion + n * deviation * deviation));
            missing -= weight;
            weight *= jumps / (n + 1);
        }

        return LaneMath.Exp(-rate * years) * strike * sum;
    }

    /// <summary>Returns the price of a put, from put-call parity.</summary>
    /// <inheritdoc cref="Call"/>
    public static double Put(
        double spot, double strike, double years, double rate, double volatility, double intensity, double mean,
        double deviation) =>
        Call(spot, strike, years, rate, volatility, intensity, mean, deviation)
            - spot + strike * LaneMath.Exp(-rate * years);

    /// <summary>
    /// Returns the undiscounted Black call price divided by the strike, given ln(forward / strike) and the standard
    /// deviation of the log price.
    /// </summary>
    private static double Black(double logForward, double deviation)
    {
        var forward = LaneMath.Exp(logForward);
        if (deviation == 0)
        {
            return Math.Max(forward - 1, 0);
        }

        var d1 = logForward / deviation + deviation / 2;
        return forward * Gaussian.Cdf(d1) - Gaussian.Cdf(d1 - deviation);
    }
}
