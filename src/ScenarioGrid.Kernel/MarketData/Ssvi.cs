using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.MarketData;

/// <summary>The SSVI (surface stochastic volatility inspired) form of an implied volatility surface.</summary>
/// <remarks>
/// <para>T is the time to expiry in years and x is ln(strike / forward):</para>
/// <code>
/// A(k)  = (1 - exp(-k * T)) / k
/// w0    = longRunVariance * T + (currentVariance - longRunVariance) * A(reversionSpeed) + shockVariance * A(fading)
/// phi   = curvature / (w0^decay * (1 + w0)^(1 - decay))
/// w(x)  = w0 / 2 * (1 + skew * phi * x + sqrt((phi * x + skew)^2 + 1 - skew^2))
/// </code>
/// <para>
/// Source: Gatheral and Jacquier, "Arbitrage-free SVI volatility surfaces", Quantitative Finance 14 (2014).
/// </para>
/// </remarks>
public static class Ssvi
{
    /// <summary>Returns w0, the total at-the-money variance up to an expiry.</summary>
    public static Vec AtTheMoney(
        Vec currentVariance, Vec longRunVariance, Vec reversionSpeed, Vec shockVariance, Vec fading, double years) =>
        longRunVariance * years
        + (currentVariance - longRunVariance) * IntegratedDecay(reversionSpeed, years)
        + shockVariance * IntegratedDecay(fading, years);

    /// <summary>Returns phi, the curvature of the smile at an expiry with the total variance w0.</summary>
    public static Vec Phi(Vec atTheMoney, Vec curvature, Vec decay) =>
        curvature * LaneMath.Exp(-decay * LaneMath.Log(atTheMoney) - (1 - decay) * LaneMath.Log1p(atTheMoney));

    /// <summary>Returns w(x), the total variance to expiry at x = ln(strike / forward).</summary>
    public static Vec Variance(Vec atTheMoney, Vec phi, Vec skew, Vec x)
    {
        var y = phi * x;
        return atTheMoney * 0.5 * (1 + skew * y + Vec.Sqrt((y + skew) * (y + skew) + 1 - skew * skew));
    }

    /// <summary>Returns the integral of exp(-speed * t) over t from 0 to the given number of years.</summary>
    private static Vec IntegratedDecay(Vec speed, double years) => LaneMath.Expm1(speed * -years) / -speed;
}
