namespace ScenarioGrid.Models.Tests.References;

/// <summary>Cumulants of the log return of Merton's jump diffusion, whose log jumps are normal.</summary>
/// <remarks>
/// <para>A log jump has the mean m and the standard deviation d. Growth is the expected relative jump.</para>
/// <code>
/// growth = exp(m + d^2 / 2) - 1
/// First  = (drift - volatility^2 / 2 - intensity * growth + intensity * m) * years
/// Second = (volatility^2 + intensity * (m^2 + d^2)) * years
/// Third  = intensity * (m^3 + 3 * m * d^2) * years
/// Fourth = intensity * (m^4 + 6 * m^2 * d^2 + 3 * d^4) * years
/// </code>
/// <para>
/// Source: R. C. Merton, "Option pricing when underlying stock returns are discontinuous", Journal of Financial
/// Economics 3 (1976). The cumulants of a compound Poisson sum are the intensity times the moments of one jump.
/// </para>
/// </remarks>
public static class MertonCumulants
{
    /// <summary>Computes the cumulants over the given time.</summary>
    /// <param name="years">Time in years of 365 days.</param>
    /// <param name="drift">Growth of the expected price per year.</param>
    /// <param name="volatility">Volatility of the diffusion, per square root of a year.</param>
    /// <param name="intensity">Expected jumps per year.</param>
    /// <param name="mean">Mean of the log of a jump.</param>
    /// <param name="deviation">Standard deviation of the log of a jump.</param>
    public static Cumulants Compute(
        double years, double drift, double volatility, double intensity, double mean, double deviation)
    {
        var m = mean;
        var d2 = deviation * deviation;
        var diffusion = volatility * volatility;
        var first = (drift - diffusion / 2 - intensity * Growth(mean, deviation) + intensity * m) * years;
        var second = (diffusion + intensity * (m * m + d2)) * years;
        var third = intensity * (m * m * m + 3 * m * d2) * years;
        var fourth = intensity * (m * m * m * m + 6 * m * m * d2 + 3 * d2 * d2) * years;
        return new Cumulants(first, second, third, fourth);
    }

    /// <summary>Returns the expected relative price change of a jump, exp(m + d^2/2) - 1.</summary>
    public static double Growth(double mean, double deviation) =>
        LaneMath.Expm1(mean + deviation * deviation / 2);
}
