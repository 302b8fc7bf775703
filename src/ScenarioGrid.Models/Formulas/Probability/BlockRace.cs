namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// The double-spend race, in which an attacker mines a private chain to replace confirmed blocks of the honest chain.
/// </summary>
/// <remarks>
/// <para>
/// The attacker produces a share q of all blocks and starts one block ahead. The honest share is p = 1 - q, and z is
/// the number of confirmations. C is the binomial coefficient, and I the regularised incomplete beta function. An
/// attacker with q of at least 1/2 always succeeds.
/// </para>
/// <code>
/// success probability = 2 * q^z * (sum over k below z of C(z + k - 1, k) * p^k) = I(4 * p * q; z, 1/2)
/// duration            = z + E[attacker's deficit after z honest blocks] / (q / p - 1)
/// effective share     = q / (q + p / (1 + p * blocksPerDelay))
/// </code>
/// <para>
/// The duration applies to a majority attack, and is in honest block intervals. The effective share exceeds q because
/// honest blocks that are found within one propagation delay orphan each other.
/// </para>
/// <para>Sources: Rosenfeld, "Analysis of hashrate-based double spending", arXiv:1402.2009; Grunspan and Perez-Marco,
/// "Double spend races", arXiv:1702.02867; Budish, "Trust at scale" (2022), for the majority attack, whose mean
/// duration was derived for this project; Dembo and others, arXiv:2005.10484, for the delay.</para>
/// </remarks>
internal static class BlockRace
{
    /// <summary>
    /// Returns the probability that the attacker eventually reverses a payment with the given number of confirmations.
    /// </summary>
    /// <param name="share">The attacker's share of all blocks, from 0 to 1.</param>
    /// <param name="confirmations">Number of confirmations, at least 0.</param>
    public static Vec SuccessProbability(Vec share, int confirmations)
    {
        var q = Vec.Min(share, 0.5);
        var p = 1 - q;
        var term = 2 * q * LastTerm(p * q, confirmations);
        var sum = term;
        for (var k = confirmations - 1; k > 0 && (term > 1e-17 * sum).Any; k--)
        {
            term *= k / ((confirmations - 1.0 + k) * p);
            sum += term;
        }

        return confirmations > 0 ? Vec.Select(share < 0.5, Vec.Min(sum, 1), 1) : 1;
    }

    /// <summary>
    /// Returns the largest attacker share for which the given confirmations keep the success probability within a
    /// limit.
    /// </summary>
    public static double MaxToleratedShare(int confirmations, double maxProbability) =>
        (1 - Math.Sqrt(1 - IncompleteBeta.Inverse(confirmations, 0.5, maxProbability))) / 2;

    /// <summary>Returns the mean duration of a majority attack, in mean intervals between honest blocks.</summary>
    /// <param name="ratio">Attacker blocks per honest block, above 1.</param>
    /// <param name="confirmations">Number of confirmations, at least 0.</param>
    public static double MajorityAttackDuration(double ratio, int confirmations)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(ratio, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(confirmations);
        var p = 1 / (1 + ratio);
        var q = 1 - p;
        double deficit = 1;
        if (confirmations > 0)
        {
            // C(2z - 1, z) is half of C(2z, z). Sum from that term down to the case of no attacker blocks.
            var term = LastTerm(p * q, confirmations + 1)[0] / 2;
            deficit = term;
            for (var attackerBlocks = confirmations; attackerBlocks > 0; attackerBlocks--)
            {
                term *= attackerBlocks / ((attackerBlocks + confirmations - 1.0) * q);
                deficit += term * (confirmations + 2 - attackerBlocks);
            }
        }

        return confirmations + deficit / (ratio - 1);
    }

    /// <summary>Returns the attacker's effective share when honest blocks propagate with a delay.</summary>
    /// <param name="share">The attacker's share of all blocks produced.</param>
    /// <param name="blocksPerDelay">Mean number of blocks that both sides produce during one propagation delay.</param>
    public static Vec EffectiveShare(Vec share, Vec blocksPerDelay)
    {
        var honest = 1 - share;
        return share / (share + honest / (1 + honest * blocksPerDelay));
    }

    /// <summary>Returns C(2n, n) * x^n for n = z - 1. The result is at most 1 for x up to 1/4.</summary>
    private static Vec LastTerm(Vec x, int z)
    {
        Vec term = 1;
        for (var k = 1; k < z; k++)
        {
            term *= x * (2 * (2 * k - 1.0) / k);
        }

        return term;
    }
}
