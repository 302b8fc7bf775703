namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The success probability of a fraudulent claim in an optimistic rollup, and the bond that deters it.
/// </summary>
/// <remarks>
/// <code>
/// fraud p = 1 - (1 - c)(1 - (1 - a)^n)(1 - miss)(1 - bug)
/// bond at least p V / (1 - p)
/// </code>
/// <para>Source: derived for this library, assuming that the stages fail independently.</para>
/// </remarks>
public static class DisputeGame
{
    /// <summary>
    /// Returns the smallest bond that makes a fraudulent claim unprofitable, p V / (1 - p), in dollars.
    /// </summary>
    /// <param name="fraud">Probability p that the claim becomes final, below 1.</param>
    /// <param name="value">Gain V of the attacker from a successful claim, in dollars.</param>
    public static double DeterrentBond(double fraud, double value) => fraud * value / (1 - fraud);

    /// <summary>Returns the long-run availability, MTBF / (MTBF + MTTR).</summary>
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
    /// The probability of a check, V / (V + bond), and the probability of fraud, min(1, cost / reward).
    /// </returns>
    public static (double Check, double Fraud) VerifiersDilemma(
        double value, double bond, double checkCost, double reward) =>
        (value / (value + bond), Math.Min(1, checkCost / reward));
}

/// <summary>Bonds of a bisection game, growing geometrically with the depth of the claim.</summary>
/// <remarks>bond(d) = base (high / base)^(d / D) price. Source: ethereum-optimism/specs at fd72cf7, fault dispute
/// game, bonds.</remarks>
/// <param name="Depth">Maximum depth D.</param>
/// <param name="BaseGas">Gas that the bond at depth 0 pays for.</param>
/// <param name="HighGas">Gas that the bond at the maximum depth pays for.</param>
/// <param name="GasPriceGwei">Assumed gas price.</param>
public sealed record BondSchedule(int Depth, double BaseGas, double HighGas, double GasPriceGwei)
{
    /// <summary>The schedule of the OP Stack: 73 levels, 400,000 to 300,000,000 gas at 200 gwei.</summary>
    public static BondSchedule Optimism { get; } = new(73, 400_000, 300_000_000, 200);

    /// <summary>Ratio between the bonds of consecutive depths.</summary>
    public double Multiplier => LaneMath.Pow(HighGas / BaseGas, 1.0 / Depth);

    /// <summary>Returns the bond of a claim at a depth, in ETH.</summary>
    public double Bond(int depth) =>
        BaseGas * LaneMath.Pow(HighGas / BaseGas, depth / (double)Depth) * GasPriceGwei * 1e-9;

    /// <summary>Returns the bond in ETH for a rounded multiplier, such as the 1.09493 of the specification.</summary>
    public double Bond(int depth, double multiplier) => BaseGas * LaneMath.Pow(multiplier, depth) * GasPriceGwei * 1e-9;

    /// <summary>
    /// Returns the sum in ETH of the bonds from the first depth to the last. A step of 2 gives the bonds of one side,
    /// and a step of 1 those of both.
    /// </summary>
    public double Total(int first, int last, int step = 1)
    {
        var total = 0.0;
        for (var depth = first; depth <= last; depth += step)
        {
            total += Bond(depth);
        }

        return total;
    }
}
