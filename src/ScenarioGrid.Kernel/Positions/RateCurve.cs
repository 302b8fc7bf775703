using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Positions;

/// <summary>
/// Kinked interest rate curve: an annual rate (365 days) that rises slowly with utilisation up to the kink and steeply
/// above it.
/// </summary>
/// <remarks>
/// <para>Source: aave-v3-core, DefaultReserveInterestRateStrategy.sol and MathUtils.sol; comet, Comet.sol.</para>
/// </remarks>
/// <param name="Base">Rate at utilisation 0.</param>
/// <param name="Kink">Utilisation at which the slope changes, above 0 and below 1.</param>
/// <param name="Slope">Rise from 0 to the kink.</param>
/// <param name="SlopeHigh">Rise from the kink to 1.</param>
public readonly record struct RateCurve(double Base, double Kink, double Slope, double SlopeHigh)
{
    private readonly double _slopeBelowKink = Slope / Kink;
    private readonly double _slopeAboveKink = SlopeHigh / (1 - Kink);

    /// <summary>Creates a rate that does not depend on utilisation, such as a stability fee.</summary>
    public static RateCurve Flat(double rate) => new(rate, 0.5, 0, 0);

    /// <summary>
    /// Creates the curve of Compound v3 (Comet), whose slopes below and above the kink are per unit of utilisation.
    /// </summary>
    public static RateCurve Comet(double rateBase, double kink, double low, double high) =>
        new(rateBase, kink, low * kink, high * (1 - kink));

    /// <summary>Returns the rate at a utilisation between 0 and 1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec At(Vec utilisation) =>
        Base + Vec.Min(utilisation, Kink) * _slopeBelowKink + Vec.Max(utilisation - Kink, 0) * _slopeAboveKink;

    /// <summary>
    /// Returns the relative growth of a debt at an annual rate that is compounded every second. Like Aave, it uses the
    /// first three terms of the binomial expansion.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Growth(Vec rate, double seconds)
    {
        var quadraticCoefficient = seconds * Math.Max(seconds - 1, 0) / 2;
        var cubicCoefficient = quadraticCoefficient * Math.Max(seconds - 2, 0) / 3;
        var ratePerSecond = rate * (1 / Second.PerYear);
        return ratePerSecond * (seconds + ratePerSecond * (quadraticCoefficient + ratePerSecond * cubicCoefficient));
    }
}
