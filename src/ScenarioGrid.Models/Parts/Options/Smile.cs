using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Models.Parts.Options;

/// <summary>
/// Implied volatility surface in the SSVI form (surface stochastic volatility inspired), read from a surface component.
/// Eight parameters determine the volatility at every expiry and strike.
/// </summary>
/// <remarks>Source: see <see cref="Ssvi"/>, which gives the equations.</remarks>
/// <param name="slot">Slot that names the surface.</param>
public sealed class Smile(string slot = "surface") : Part
{
    /// <summary>Current short-term annual variance.</summary>
    public Lane<PerYear> CurrentVariance { get; } = Lane.Input<PerYear>(slot + ".currentVariance");

    /// <summary>Long-run annual variance.</summary>
    public Lane<PerYear> LongRunVariance { get; } = Lane.Input<PerYear>(slot + ".longRunVariance");

    /// <summary>Speed at which the variance reverts to its long-run level.</summary>
    public Lane<PerYear> ReversionSpeed { get; } = Lane.Input<PerYear>(slot + ".varianceReversionSpeed");

    /// <summary>Annual variance added by a shock. It is negative if the shock calms the market.</summary>
    public Lane<PerYear> ShockVariance { get; } = Lane.Input<PerYear>(slot + ".varianceAdded");

    /// <summary>Short-term annual variance before its publication, or 0 if the surface has no such port.</summary>
    public Lane<PerYear> PresentVariance { get; } = Lane.Input<PerYear>(slot + ".presentVariance?", fallback: 0);

    /// <summary>Long-run annual variance before its publication.</summary>
    public Lane<PerYear> PresentLongRunVariance { get; } =
        Lane.Input<PerYear>(slot + ".presentLongRunVariance?", fallback: 0);

    /// <summary>Speed of reversion before its publication.</summary>
    public Lane<PerYear> PresentReversionSpeed { get; } =
        Lane.Input<PerYear>(slot + ".presentReversionSpeed?", fallback: 1);

    /// <summary>Annual variance added by a shock, before its publication.</summary>
    public Lane<PerYear> PresentShockVariance { get; } =
        Lane.Input<PerYear>(slot + ".presentVarianceAdded?", fallback: 0);

    /// <summary>Speed at which market makers expect the shock to fade.</summary>
    public Lane<PerYear> Fading { get; } = Lane.Input<PerYear>(slot + ".shockFading");

    /// <summary>Skew of the smile.</summary>
    public Lane<Number> Skew { get; } = Lane.Input<Number>(slot + ".skew");

    /// <summary>Curvature of the smile.</summary>
    public Lane<Number> Curvature { get; } = Lane.Input<Number>(slot + ".curvature");

    /// <summary>Exponent with which the curvature decays as the total variance grows.</summary>
    public Lane<Number> Decay { get; } = Lane.Input<Number>(slot + ".decay");

    /// <summary>Returns the smile for a positive time to expiry in years.</summary>
    public SmileSlice At(int i, double years, Volatilities volatilities = Volatilities.Present)
    {
        var isPresent = volatilities == Volatilities.Present ? PresentVariance[i] > 0 : false;
        var current = Vec.Select(isPresent, PresentVariance[i], CurrentVariance[i]);
        var variance = Ssvi.AtTheMoney(
            current,
            Vec.Select(isPresent, PresentLongRunVariance[i], LongRunVariance[i]),
            Vec.Select(isPresent, PresentReversionSpeed[i], ReversionSpeed[i]),
            Vec.Select(isPresent, PresentShockVariance[i], ShockVariance[i]), Fading[i], years);
        return new SmileSlice(variance, Ssvi.Phi(variance, Curvature[i], Decay[i]), Skew[i]);
    }
}

/// <summary>Volatility smile of one expiry for a vector of paths.</summary>
/// <param name="atTheMoney">Total variance at the money.</param>
/// <param name="phi">Curvature at this expiry.</param>
/// <param name="skew">Skew, between -1 and 1.</param>
public readonly struct SmileSlice(Vec atTheMoney, Vec phi, Vec skew)
{
    /// <summary>Returns the total variance to expiry at x = ln(strike / forward).</summary>
    public Vec Variance(Vec x) => Ssvi.Variance(atTheMoney, phi, skew, x);
}
