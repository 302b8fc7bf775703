namespace ScenarioGrid.Models.Tests.References;

/// <summary>The conditional mean and variance of the square-root variance process of the Heston model.</summary>
/// <remarks>
/// <code>
/// decay                = exp(-reversion * years)
/// expected variance    = mean + (variance - mean) * decay
/// variance of variance = volatility^2 * (1 - decay) * (variance * decay + mean * (1 - decay) / 2) / reversion
/// </code>
/// <para>Source: J. C. Cox, J. E. Ingersoll and S. A. Ross, "A theory of the term structure of interest rates",
/// Econometrica 53 (1985), equation 19.</para>
/// </remarks>
public static class HestonVariance
{
    /// <summary>Returns the expected variance after the given time.</summary>
    /// <param name="years">Time, at least 0.</param>
    /// <param name="variance">Variance at the start.</param>
    /// <param name="reversion">Speed of mean reversion per year, above 0.</param>
    /// <param name="mean">Long-run mean of the variance.</param>
    public static double Mean(double years, double variance, double reversion, double mean) =>
        mean + (variance - mean) * LaneMath.Exp(-reversion * years);

    /// <summary>Returns the variance of the variance after the given time.</summary>
    /// <param name="years">Time, at least 0.</param>
    /// <param name="variance">Variance at the start.</param>
    /// <param name="reversion">Speed of mean reversion per year, above 0.</param>
    /// <param name="mean">Long-run mean of the variance.</param>
    /// <param name="volatility">Volatility of the variance.</param>
    public static double Variance(double years, double variance, double reversion, double mean, double volatility)
    {
        var decayed = -LaneMath.Expm1(-reversion * years);
        return volatility * volatility * decayed * (variance * (1 - decayed) + mean * decayed / 2) / reversion;
    }
}
