namespace ScenarioGrid.Models.Parts.Options;

/// <summary>The implied volatility that a surface quotes: eight numbers, from which every expiry and strike
/// follows.</summary>
/// <remarks>
/// <code>
/// w0(T) = later T + (now - later) A(k, T) + added A(n, T),   A(k, T) = (1 - exp(-k T)) / k    variance at the money
/// phi   = curvature / (w0^decay (1 + w0)^(1 - decay))
/// w(x)  = w0/2 (1 + skew phi x + sqrt((phi x + skew)^2 + 1 - skew^2)),     x = ln(strike / forward)
/// </code>
/// <para>Source: Gatheral and Jacquier, "Arbitrage-free SVI volatility surfaces", Quantitative Finance 14
/// (2014).</para>
/// </remarks>
/// <param name="slot">Slot that names the surface.</param>
public sealed class Smile(string slot = "surface") : Part
{
    /// <summary>Variance per year of the next hours.</summary>
    public Lane<PerYear> Now { get; } = Lane.Input<PerYear>(slot + ".varianceNow");

    /// <summary>Variance per year that it returns to.</summary>
    public Lane<PerYear> Later { get; } = Lane.Input<PerYear>(slot + ".varianceLater");

    /// <summary>Speed k of that return.</summary>
    public Lane<PerYear> Return { get; } = Lane.Input<PerYear>(slot + ".varianceReturn");

    /// <summary>Variance per year that a shock adds.</summary>
    public Lane<PerYear> Added { get; } = Lane.Input<PerYear>(slot + ".varianceAdded");

    /// <summary>Speed n at which makers expect the shock to fade.</summary>
    public Lane<PerYear> Fading { get; } = Lane.Input<PerYear>(slot + ".shockFading");

    /// <summary>Tilt of the smile.</summary>
    public Lane<Number> Skew { get; } = Lane.Input<Number>(slot + ".skew");

    /// <summary>Bend of the smile.</summary>
    public Lane<Number> Curvature { get; } = Lane.Input<Number>(slot + ".curvature");

    /// <summary>How the bend falls with the variance.</summary>
    public Lane<Number> Decay { get; } = Lane.Input<Number>(slot + ".decay");

    /// <summary>The smile of an expiry in a positive number of years.</summary>
    public SmileSlice At(int i, double years)
    {
        var variance = AtTheMoney(Now[i], Later[i], Return[i], Added[i], Fading[i], years);
        var phi = Curvature[i] * LaneMath.Exp(
            -Decay[i] * LaneMath.Log(variance) - (1 - Decay[i]) * LaneMath.Log1p(variance));
        return new SmileSlice(variance, phi, Skew[i]);
    }

    /// <summary>Total variance at the money until an expiry.</summary>
    public static Vec AtTheMoney(Vec now, Vec later, Vec speed, Vec added, Vec fading, double years) =>
        later * years + (now - later) * Held(speed, years) + added * Held(fading, years);

    /// <summary>(1 - exp(-k T)) / k.</summary>
    private static Vec Held(Vec speed, double years) => LaneMath.Expm1(speed * -years) / -speed;
}

/// <summary>The smile of one expiry on some paths.</summary>
/// <param name="atTheMoney">Total variance at the money.</param>
/// <param name="phi">Bend at this expiry.</param>
/// <param name="skew">Tilt, between -1 and 1.</param>
public readonly struct SmileSlice(Vec atTheMoney, Vec phi, Vec skew)
{
    /// <summary>Total variance until the expiry, at x = ln(strike / forward).</summary>
    public Vec Variance(Vec x)
    {
        var y = phi * x;
        return atTheMoney * 0.5 * (1 + skew * y + Vec.Sqrt((y + skew) * (y + skew) + 1 - skew * skew));
    }
}
