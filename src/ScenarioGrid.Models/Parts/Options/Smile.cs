namespace ScenarioGrid.Models.Parts.Options;

/// <summary>
/// Implied volatility surface in the SSVI form (surface stochastic volatility inspired), read from a surface component.
/// Eight parameters determine the volatility at every expiry and strike.
/// </summary>
/// <remarks>
/// <para>
/// T is the time to expiry in years and x is ln(strike / forward). w(x) is the total implied variance, and w0 its value
/// at the money:
/// </para>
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
/// <param name="slot">Slot that names the surface.</param>
public sealed class Smile(string slot = "surface") : Part
{
    /// <summary>Current short-term annual variance.</summary>
    public Lane<PerYear> CurrentVariance { get; } = Lane.Input<PerYear>(slot + ".currentVariance");

    /// <summary>Long-run annual variance.</summary>
    public Lane<PerYear> LongRunVariance { get; } = Lane.Input<PerYear>(slot + ".longRunVariance");

    /// <summary>Speed at which the variance reverts to its long-run level.</summary>
    public Lane<PerYear> ReversionSpeed { get; } = Lane.Input<PerYear>(slot + ".varianceReversionSpeed");

    /// <summary>Annual variance added by a shock.</summary>
    public Lane<PerYear> ShockVariance { get; } = Lane.Input<PerYear>(slot + ".varianceAdded");

    /// <summary>Speed at which market makers expect the shock to fade.</summary>
    public Lane<PerYear> Fading { get; } = Lane.Input<PerYear>(slot + ".shockFading");

    /// <summary>Skew of the smile.</summary>
    public Lane<Number> Skew { get; } = Lane.Input<Number>(slot + ".skew");

    /// <summary>Curvature of the smile.</summary>
    public Lane<Number> Curvature { get; } = Lane.Input<Number>(slot + ".curvature");

    /// <summary>Exponent with which the curvature decays as the total variance grows.</summary>
    public Lane<Number> Decay { get; } = Lane.Input<Number>(slot + ".decay");

    /// <summary>Returns the smile for a positive time to expiry in years.</summary>
    public SmileSlice At(int i, double years)
    {
        var variance = AtTheMoney(
            CurrentVariance[i], LongRunVariance[i], ReversionSpeed[i], ShockVariance[i], Fading[i], years);
        var logScale = -Decay[i] * LaneMath.Log(variance) - (1 - Decay[i]) * LaneMath.Log1p(variance);
        var phi = Curvature[i] * LaneMath.Exp(logScale);
        return new SmileSlice(variance, phi, Skew[i]);
    }

    /// <summary>Returns the total at-the-money variance up to an expiry.</summary>
    public static Vec AtTheMoney(
        Vec currentVariance, Vec longRunVariance, Vec reversionSpeed, Vec shockVariance, Vec fading, double years) =>
        longRunVariance * years
        + (currentVariance - longRunVariance) * IntegratedDecay(reversionSpeed, years)
        + shockVariance * IntegratedDecay(fading, years);

    /// <summary>Returns the integral of exp(-speed * t) over t from 0 to the given number of years.</summary>
    private static Vec IntegratedDecay(Vec speed, double years) => LaneMath.Expm1(speed * -years) / -speed;
}

/// <summary>Volatility smile of one expiry for a vector of paths.</summary>
/// <param name="atTheMoney">Total variance at the money.</param>
/// <param name="phi">Curvature at this expiry.</param>
/// <param name="skew">Skew, between -1 and 1.</param>
public readonly struct SmileSlice(Vec atTheMoney, Vec phi, Vec skew)
{
    /// <summary>Returns the total variance to expiry at x = ln(strike / forward).</summary>
    public Vec Variance(Vec x)
    {
        var y = phi * x;
        return atTheMoney * 0.5 * (1 + skew * y + Vec.Sqrt((y + skew) * (y + skew) + 1 - skew * skew));
    }
}
