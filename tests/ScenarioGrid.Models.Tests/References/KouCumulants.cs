namespace ScenarioGrid.Models.Tests.References;

/// <summary>Cumulants of the log return of Kou's jump diffusion, which has double-exponential jumps.</summary>
/// <remarks>
/// <para>
/// Let p = upShare and q = 1 - upShare. Let J(n) be the n-th moment of one log jump, and growth the expected relative
/// jump.
/// </para>
/// <code>
/// J(n)   = n! * (p / upRate^n + q / (-downRate)^n)
/// growth = p / (upRate - 1) - q / (downRate + 1)
/// First  = (drift - volatility^2 / 2 - intensity * growth + intensity * J(1)) * years
/// Second = (volatility^2 + intensity * J(2)) * years
/// Third  = intensity * J(3) * years
/// Fourth = intensity * J(4) * years
/// </code>
/// <para>
/// Source: S. G. Kou, "A jump-diffusion model for option pricing", Management Science 48 (2002). The cumulants of a
/// compound Poisson sum are the intensity times the moments of one jump.
/// </para>
/// </remarks>
public static class KouCumulants
{
    /// <summary>Computes the cumulants over the given time.</summary>
    /// <param name="years">Time in years of 365 days.</param>
    /// <param name="drift">Growth of the expected price per year.</param>
    /// <param name="volatility">Volatility of the diffusion, per square root of a year.</param>
    /// <param name="intensity">Expected jumps per year.</param>
    /// <param name="upShare">Probability that a jump is upward, in [0, 1].</param>
    /// <param name="upRate">Reciprocal of the mean log size of an upward jump, above 1.</param>
    /// <param name="downRate">Reciprocal of the mean log size of a downward jump, above 0.</param>
    public static Cumulants Compute(
        double years, double drift, double volatility, double intensity, double upShare, double upRate, double downRate)
    {
        var p = upShare;
        var q = 1 - upShare;
        var up = 1 / upRate;
        var down = 1 / downRate;
        var diffusion = volatility * volatility;
        var growth = Growth(upShare, upRate, downRate);
        var first = (drift - diffusion / 2 - intensity * growth + intensity * (p * up - q * down)) * years;
        var second = (diffusion + 2 * intensity * (p * up * up + q * down * down)) * years;
        var third = 6 * intensity * (p * up * up * up - q * down * down * down) * years;
        var fourth = 24 * intensity * (p * up * up * up * up + q * down * down * down * down) * years;
        return new Cumulants(first, second, third, fourth);
    }

    /// <summary>Returns the expected relative price change of a jump.</summary>
    /// <param name="upShare">Probability that a jump is upward, in [0, 1].</param>
    /// <param name="upRate">Reciprocal of the mean log size of an upward jump, above 1.</param>
    /// <param name="downRate">Reciprocal of the mean log size of a downward jump, above 0.</param>
    public static double Growth(double upShare, double upRate, double downRate) =>
        upShare / (upRate - 1) - (1 - upShare) / (downRate + 1);
}
