namespace ScenarioGrid.Models.Parts.Time;

/// <summary>Time profiles from which shocks are built.</summary>
internal static class Decay
{
    /// <summary>
    /// The largest scripted change of a log price within one tick. It is small compared with liquidation bonuses and
    /// maintenance margins (assumed).
    /// </summary>
    public const double MaxLogPriceChangePerTick = 0.003;

    /// <summary>
    /// Returns the exponential decay factor 2^(-seconds/halfLife). It is 1 for negative times. A half-life of 0 means
    /// immediate decay.
    /// </summary>
    public static double Remaining(double seconds, double halfLife)
    {
        if (seconds < 0)
        {
            return 1;
        }

        return halfLife > 0 ? LaneMath.Exp(-LaneMath.Log(2) * seconds / halfLife) : 0;
    }

    /// <summary>
    /// Returns the same factor as <see cref="Remaining"/>, except that a half-life of 0 means no decay.
    /// </summary>
    public static double RemainingOrPermanent(double seconds, double halfLife) =>
        halfLife > 0 ? Remaining(seconds, halfLife) : 1;

    /// <summary>Returns a linear ramp from 0 to 1 over the given length. A length of 0 gives a step.</summary>
    public static double Ramp(double seconds, double length) => seconds >= length ? 1 : seconds / length;

    /// <summary>
    /// Returns a multiplier that rises log-linearly to exp(severity * log) over the ramp time, and returns to 1 after
    /// the given length. <paramref name="log"/> is the log of the peak multiplier at severity 1.
    /// </summary>
    public static double Surge(double seconds, double severity, double log, double ramp, double length) =>
        seconds < length ? LaneMath.Exp(severity * log * Ramp(seconds, ramp)) : 1;

    /// <summary>Returns min(1, severity * share) for the given length of time, and 0 afterwards.</summary>
    public static double TemporaryShare(double seconds, double severity, double share, double length) =>
        seconds < length ? Math.Min(1, severity * share) : 0;
}
