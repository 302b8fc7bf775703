namespace ScenarioGrid.Models.Tests.References;

/// <summary>Characteristic functions E[exp(i * z * X)] of X = ln(price / forward).</summary>
/// <remarks>
/// <para>A jump diffusion, where f is the characteristic function of one log jump, has:</para>
/// <code>
/// exp(years * (-volatility^2 * (z^2 + i * z) / 2 + intensity * (f(z) - 1 - i * z * (f(-i) - 1))))
/// </code>
/// <para>
/// Source: R. Cont and P. Tankov, "Financial Modelling with Jump Processes" (2004), section 4.3. The Heston form that
/// avoids branch cuts is from H. Albrecher, P. Mayer, W. Schoutens and J. Tistaert, "The little Heston trap", Wilmott
/// (2007).
/// </para>
/// </remarks>
public static class CharacteristicFunctions
{
    /// <summary>Evaluates the characteristic function of Merton's jump diffusion, whose log jumps are normal.</summary>
    /// <param name="z">Argument.</param>
    /// <param name="years">Time, at least 0.</param>
    /// <param name="volatility">Volatility of the diffusion.</param>
    /// <param name="intensity">Expected jumps per year.</param>
    /// <param name="mean">Mean of the log of a jump.</param>
    /// <param name="deviation">Standard deviation of the log of a jump.</param>
    public static ComplexNumber Merton(
        ComplexNumber z, double years, double volatility, double intensity, double mean, double deviation)
    {
        var iz = ComplexNumber.I * z;
        var jump = ComplexNumber.Exp(iz * mean + iz * iz * (deviation * deviation / 2));
        return Jumps(iz, years, volatility, intensity, jump, MertonCumulants.Growth(mean, deviation));
    }

    /// <summary>
    /// Evaluates the characteristic function of Kou's jump diffusion, which has double-exponential jumps.
    /// </summary>
    /// <param name="z">Argument.</param>
    /// <param name="years">Time, at least 0.</param>
    /// <param name="volatility">Volatility of the diffusion.</param>
    /// <param name="intensity">Expected jumps per year.</param>
    /// <param name="upShare">Probability that a jump is upward.</param>
    /// <param name="upRate">Reciprocal of the mean log size of an upward jump, above 1.</param>
    /// <param name="downRate">Reciprocal of the mean log size of a downward jump, above 0.</param>
    public static ComplexNumber Kou(
        ComplexNumber z, double years, double volatility, double intensity, double upShare, double upRate,
        double downRate)
    {
        var iz = ComplexNumber.I * z;
        var jump = upShare * upRate / (upRate - iz) + (1 - upShare) * downRate / (downRate + iz);
        return Jumps(iz, years, volatility, intensity, jump, KouCumulants.Growth(upShare, upRate, downRate));
    }

    /// <summary>Evaluates the characteristic function of the Heston model.</summary>
    /// <param name="z">Argument.</param>
    /// <param name="years">Time, at least 0.</param>
    /// <param name="variance">Variance per year at the start.</param>
    /// <param name="reversion">Speed of mean reversion per year.</param>
    /// <param name="mean">Long-run mean of the variance per year.</param>
    /// <param name="volatility">Volatility of the variance, above 0.</param>
    /// <param name="correlation">Correlation of variance and price.</param>
    public static ComplexNumber Heston(
        ComplexNumber z, double years, double variance, double reversion, double mean, double volatility,
        double correlation)
    {
        var iz = ComplexNumber.I * z;
        var squared = volatility * volatility;
        var b = reversion - correlation * volatility * iz;
        var d = ComplexNumber.Sqrt(b * b + squared * (iz - iz * iz));
        var g = (b - d) / (b + d);
        var h = ComplexNumber.Exp(-d * years);
        var logRatio = ComplexNumber.Log((1 - g * h) / (1 - g));
        var c = reversion * mean / squared * ((b - d) * years - 2 * logRatio);
        return ComplexNumber.Exp(c + variance / squared * (b - d) * (1 - h) / (1 - g * h));
    }

    private static ComplexNumber Jumps(
        ComplexNumber iz, double years, double volatility, double intensity, ComplexNumber jump, double growth)
    {
        var diffusion = volatility * volatility / 2 * (iz * iz - iz);
        return ComplexNumber.Exp(years * (diffusion + intensity * (jump - 1 - iz * growth)));
    }
}
