namespace ScenarioGrid.Models.Tests.References;

/// <summary>The shortfall of a long position that is sold some time after its trigger: a put on the bankruptcy
/// price.</summary>
internal static class LatencyShortfall
{
    /// <summary>Computes the probability of a shortfall and its mean per token.</summary>
    /// <param name="trigger">Price at which the liquidation starts.</param>
    /// <param name="bankruptcy">Price at which the position has no equity.</param>
    /// <param name="stdDev">Standard deviation of the log-price until the sale.</param>
    public static (double Probability, double Mean) Compute(double trigger, double bankruptcy, double stdDev)
    {
        var d2 = Math.Log(trigger / bankruptcy) / stdDev - 0.5 * stdDev;
        var probability = Gaussian.Cdf(-d2);
        return (probability, bankruptcy * probability - trigger * Gaussian.Cdf(-d2 - stdDev));
    }
}
