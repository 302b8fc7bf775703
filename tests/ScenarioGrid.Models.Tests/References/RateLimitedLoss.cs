namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The amount that an attacker withdraws through a rate limit before the attack is detected and stopped.
/// </summary>
public static class RateLimitedLoss
{
    /// <summary>
    /// Returns the loss in USD for a known detection time.
    /// </summary>
    public static double Loss(double value, double burst, double rate, double detection, double response) =>
        Math.Min(value, burst + rate * (detection + response));

    /// <summary>Returns the mean loss in USD for an exponential detection time.</summary>
    /// <param name="value">Value exposed to the attack, in USD.</param>
    /// <param name="burst">Amount that the limit allows immediately, in USD.</param>
    /// <param name="rate">Amount that the limit allows afterwards, in USD per second.</param>
    /// <param name="detection">Mean time to detection, in seconds.</param>
    /// <param name="response">Time from detection until the attack is stopped, in seconds.</param>
    /// <remarks>
    /// The burst and the withdrawals during the response time are lost for certain. The withdrawals until detection are
    /// exponentially distributed, and are capped by the remaining value.
    /// </remarks>
    public static double Mean(double value, double burst, double rate, double detection, double response)
    {
        var certain = burst + rate * response;
        var scale = rate * detection;
        if (value <= certain || scale == 0)
        {
            return Math.Min(value, certain);
        }

        return certain - scale * LaneMath.Expm1(-(value - certain) / scale);
    }
}
