using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Kernel.MarketSnapshots;

/// <summary>The parameters of an <see cref="Ssvi"/> surface that was fitted to option quotes.</summary>
/// <param name="ShortVolatility">The at-the-money volatility in the limit of short expiries.</param>
/// <param name="LongVolatility">The at-the-money volatility in the limit of long expiries.</param>
/// <param name="ReversionSpeed">The annual rate at which the forward variance moves between these limits.</param>
/// <param name="Skew">The skew of the smile.</param>
/// <param name="Curvature">The curvature of the smile.</param>
/// <param name="Decay">The exponent with which the curvature decays as the total variance grows.</param>
public sealed record FittedSurface(
    double ShortVolatility, double LongVolatility, double ReversionSpeed, double Skew, double Curvature, double Decay)
    : IInputData
{
    /// <summary>Returns the implied volatility at a time to expiry in years and ln(strike / forward).</summary>
    public double VolatilityAt(double years, double logStrike)
    {
        var shortVariance = ShortVolatility * ShortVolatility;
        var longVariance = LongVolatility * LongVolatility;
        var atTheMoney = Ssvi.AtTheMoney(
            shortVariance, longVariance, ReversionSpeed, shockVariance: 0, fading: 1, years);
        var variance = Ssvi.Variance(atTheMoney, Ssvi.Phi(atTheMoney, Curvature, Decay), Skew, logStrike);
        return Math.Sqrt(variance[0] / years);
    }
}
