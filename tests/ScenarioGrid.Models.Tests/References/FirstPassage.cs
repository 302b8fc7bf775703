namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The probability that a geometric Brownian motion falls to a barrier, such as a liquidation price, a knock-out level
/// or a depeg trigger.
/// </summary>
/// <remarks>
/// <para>N is the standard normal distribution function.</para>
/// <code>
/// nu          = drift - volatility^2 / 2
/// b           = ln(barrier / spot)
/// scale       = volatility * sqrt(years)
/// probability = N((b - nu * years) / scale) + exp(2 * nu * b / volatility^2) * N((b + nu * years) / scale)
/// </code>
/// <para>If the price is monitored only at intervals, b is lowered by 0.5826 * volatility * sqrt(interval).</para>
/// <para>Source: reflection principle with drift (Karatzas and Shreve, "Brownian Motion and Stochastic Calculus",
/// 3.5.C); Broadie, Glasserman and Kou, "A continuity correction for discrete barrier options", Mathematical Finance 7
/// (1997), theorem 1.1, with -zeta(1/2)/sqrt(2 pi) = 0.5826.</para>
/// </remarks>
public static class FirstPassage
{
    /// <summary>
    /// Mean overshoot of a Gaussian random walk, -zeta(1/2)/sqrt(2 pi), in standard deviations of a step.
    /// </summary>
    public const double Overshoot = 0.58259715793901;

    /// <summary>
    /// Returns the probability that the price is at or below the barrier at any time up to the horizon.
    /// </summary>
    /// <param name="spot">Current price, above 0.</param>
    /// <param name="barrier">Barrier, above 0. A barrier at or above the spot is hit immediately.</param>
    /// <param name="drift">Growth of the expected price per year.</param>
    /// <param name="volatility">Volatility, above 0.</param>
    /// <param name="years">Horizon in years, at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    public static double Below(double spot, double barrier, double drift, double volatility, double years)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(spot);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(barrier);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(volatility);
        ArgumentOutOfRangeException.ThrowIfNegative(years);
        if (barrier >= spot)
        {
            return 1;
        }

        if (years == 0)
        {
            return 0;
        }

        var nu = drift - volatility * volatility / 2;
        var b = LaneMath.Log(barrier / spot);
        var scale = volatility * Math.Sqrt(years);
        return Gaussian.Cdf((b - nu * years) / scale)
            + LaneMath.Exp(2 * nu * b / (volatility * volatility)) * Gaussian.Cdf((b + nu * years) / scale);
    }

    /// <summary>
    /// Returns the probability of hitting the barrier if the price is monitored only once per
    /// <paramref name="interval"/>.
    /// </summary>
    /// <param name="spot">Current price, above 0.</param>
    /// <param name="barrier">Barrier, above 0.</param>
    /// <param name="drift">Growth of the expected price per year.</param>
    /// <param name="volatility">Volatility, above 0.</param>
    /// <param name="years">Horizon in years, at least 0.</param>
    /// <param name="interval">Years between two observations, at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    public static double BelowWatched(
        double spot, double barrier, double drift, double volatility, double years, double interval)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(interval);
        var shifted = barrier * LaneMath.Exp(-Overshoot * volatility * Math.Sqrt(interval));
        return Below(spot, shifted, drift, volatility, years);
    }
}
