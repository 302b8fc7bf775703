namespace ScenarioGrid.Models.Tests.References;

/// <summary>The lag of a smoothed oracle price behind a price that follows a diffusion with volatility sigma.</summary>
/// <remarks>
/// <para>The error is ln(oracle price / price). With times in years, its variance is:</para>
/// <code>
/// geometric mean over a window:  sigma^2 * window / 3
/// mean of n blocks:              sigma^2 * block time * (n + 1) * (2 * n + 1) / (6 * n)
/// exponential moving average:    sigma^2 * time constant / 2
/// </code>
/// <para>Source: derived for this library from the integral of Brownian motion.</para>
/// </remarks>
public static class TwapLag
{
    private const double RootTwoOverPi = 0.7978845608028654;

    /// <summary>Returns the standard deviation of the error of a geometric mean over the window.</summary>
    /// <param name="volatility">Annual volatility.</param>
    /// <param name="windowSeconds">Length of the window in seconds.</param>
    public static double Deviation(double volatility, double windowSeconds) =>
        volatility * Math.Sqrt(windowSeconds / Tick.SecondsPerYear / 3);

    /// <summary>
    /// Returns the standard deviation of the error of a mean of n prices, one per block, of which the newest is one
    /// block old.
    /// </summary>
    public static double DeviationOfBlocks(double volatility, double blockSeconds, double blocks) =>
        volatility * Math.Sqrt(blockSeconds / Tick.SecondsPerYear * (blocks + 1) * (2 * blocks + 1) / (6 * blocks));

    /// <summary>
    /// Returns the standard deviation of the error of an exponential moving average with the given time constant.
    /// </summary>
    public static double DeviationOfExponential(double volatility, double constantSeconds) =>
        volatility * Math.Sqrt(constantSeconds / Tick.SecondsPerYear / 2);

    /// <summary>
    /// Returns the mean absolute value of a zero-mean normal variable with the given standard deviation.
    /// </summary>
    public static double MeanAbsolute(double deviation) => deviation * RootTwoOverPi;

    /// <summary>Returns the remaining error from a jump of the log price, given its age in the window.</summary>
    public static double ErrorOfJump(double jump, double age, double window) => -jump * Math.Max(1 - age / window, 0);

    /// <summary>Returns the factor on a liquidation threshold that covers a lag of z standard deviations.</summary>
    public static double ThresholdBuffer(double volatility, double windowSeconds, double z) =>
        LaneMath.Exp(-z * Deviation(volatility, windowSeconds));

    /// <summary>
    /// Returns the mean time in seconds until a driftless log price leaves the band of +-threshold, which is
    /// threshold^2 / sigma^2.
    /// </summary>
    public static double ExitSeconds(double volatility, double threshold) =>
        threshold * threshold / (volatility * volatility) * Tick.SecondsPerYear;

    /// <summary>
    /// Returns the mean time in seconds between updates of a feed with a deviation threshold and a heartbeat H.
    /// </summary>
    /// <remarks>
    /// The result is the integral, up to H, of the probability that the price is still within the threshold. It is
    /// computed as the mean exit time minus the integral beyond H, whose series converges quickly. A heartbeat below a
    /// thousandth of the mean exit time is assumed to always trigger first.
    /// </remarks>
    public static double PushSeconds(double volatility, double threshold, double heartbeatSeconds)
    {
        var exit = ExitSeconds(volatility, threshold);
        if (heartbeatSeconds < 1e-3 * exit)
        {
            return heartbeatSeconds;
        }

        var slowestRate = Math.PI * Math.PI / (8 * exit);
        var beyondHeartbeat = 0.0;
        for (var k = 127; k >= 0; k--)
        {
            var odd = 2 * k + 1;
            var rate = odd * odd * slowestRate;
            var term = LaneMath.Exp(-rate * heartbeatSeconds) / (rate * odd);
            beyondHeartbeat += k % 2 == 0 ? term : -term;
        }

        return exit - 4 / Math.PI * beyondHeartbeat;
    }
}
