using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The time until an attacker holds k of n keys at once, if keys are compromised and rotated independently.
/// </summary>
public static class CompromiseTime
{
    /// <summary>
    /// Returns the mean number of years until k of n keys are compromised at once, starting from none.
    /// </summary>
    /// <param name="n">Number of keys.</param>
    /// <param name="k">Number of keys that the attacker needs.</param>
    /// <param name="lossRate">Annual compromise rate of a safe key, above 0.</param>
    /// <param name="rotationRate">Annual rotation rate of a compromised key, at least 0.</param>
    public static double MeanYears(int n, int k, double lossRate, double rotationRate) =>
        BirthDeath.MeanFirstPassageTime(n, k, lossRate, rotationRate);

    /// <summary>
    /// Returns the probability of a compromise within a year, 1 - exp(-1/mean), which assumes an exponential time.
    /// </summary>
    /// <remarks>
    /// The assumption is exact in the limit of fast rotation. Without rotation, it overstates the risk in early years.
    /// </remarks>
    public static double AnnualProbability(int n, int k, double lossRate, double rotationRate) =>
        -LaneMath.Expm1(-1 / MeanYears(n, k, lossRate, rotationRate));
}
