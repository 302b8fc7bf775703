namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The economics of a fraudulent claim in an optimistic rollup: the bond that deters it and the incentive to check it.
/// </summary>
/// <remarks>Source: derived for this project.</remarks>
public static class DisputeGame
{
    /// <summary>
    /// Returns the smallest bond that makes a fraudulent claim unprofitable, p * V / (1 - p), in dollars.
    /// </summary>
    /// <param name="fraud">Probability p that the claim becomes final, below 1.</param>
    /// <param name="value">Gain V of the attacker from a successful claim, in dollars.</param>
    public static double DeterrentBond(double fraud, double value) => fraud * value / (1 - fraud);

    /// <summary>Returns the long-run share of time for which a service is available.</summary>
    /// <param name="timeBetweenFailures">Mean time between failures.</param>
    /// <param name="timeToRepair">Mean time to repair, in the same unit.</param>
    public static double Availability(double timeBetweenFailures, double timeToRepair) =>
        timeBetweenFailures / (timeBetweenFailures + timeToRepair);

    /// <summary>Returns the mixed-strategy equilibrium of the verifier's dilemma.</summary>
    /// <param name="value">Gain from a fraudulent claim that is not checked, in dollars.</param>
    /// <param name="bond">Bond forfeited by a fraudulent claim that is checked, in dollars.</param>
    /// <param name="checkCost">Cost of a check, in dollars.</param>
    /// <param name="reward">Reward for a check that detects a fraudulent claim, in dollars.</param>
    /// <returns>
    /// The probability of a check and the probability of fraud.
    /// </returns>
    public static (double Check, double Fraud) VerifiersDilemma(
        double value, double bond, double checkCost, double reward) =>
        (value / (value + bond), Math.Min(1, checkCost / reward));
}
