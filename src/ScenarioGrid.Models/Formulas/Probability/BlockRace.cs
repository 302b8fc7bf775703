namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Two sides who make blocks at random: one wants to undo what the other has confirmed.</summary>
/// <remarks>
/// <para>q is the share of all blocks that the attacker makes, p = 1 - q; he starts one block ahead.</para>
/// <code>
/// odds(q, z)   = 2 q^z sum over k below z of C(z + k - 1, k) p^k        1 for q of 1/2 and more
///              = I_4pq(z, 1/2)
/// time(A, z)   = z + E[blocks that he lacks after z] / (A - 1)          A = q/p above 1, in honest blocks
/// delayed q    = q / (q + p / (1 + p delay))                            honest blocks that race each other are lost
/// </code>
/// <para>Sources: Rosenfeld, "Analysis of hashrate-based double spending", arXiv:1402.2009; Grunspan and Perez-Marco,
/// "Double spend races", arXiv:1702.02867; Budish, "Trust at scale" (2022), for the majority, with an own derivation of
/// the mean; Dembo and others, arXiv:2005.10484, for the delay.</para>
/// </remarks>
public static class BlockRace
{
    /// <summary>Chance that the attacker undoes a payment after so many confirmations, however long it takes.</summary>
    /// <param name="share">His share of all blocks, from 0 to 1.</param>
    /// <param name="confirmations">Blocks waited for, at least 0.</param>
    public static Vec Odds(Vec share, int confirmations)
    {
        Vec q = Vec.Min(share, 0.5), p = 1 - q;
        var term = 2 * q * LastTerm(p * q, confirmations);
        var sum = term;
        for (var k = confirmations - 1; k > 0 && (term > 1e-17 * sum).Any; k--)
        {
            term *= k / ((confirmations - 1.0 + k) * p);
            sum += term;
        }

        return confirmations > 0 ? Vec.Select(share < 0.5, Vec.Min(sum, 1), 1) : 1;
    }

    /// <summary>Largest share of all blocks against which so many confirmations hold the odds.</summary>
    public static double ShareHeld(int confirmations, double odds) =>
        (1 - Math.Sqrt(1 - IncompleteBeta.Inverse(confirmations, 0.5, odds))) / 2;

    /// <summary>Mean length of an attack by a majority, in mean times between honest blocks.</summary>
    /// <param name="ratio">Blocks of the attacker for each honest one, above 1.</param>
    /// <param name="confirmations">Honest blocks waited for, at least 0.</param>
    public static double MajorityTime(double ratio, int confirmations)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(ratio, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(confirmations);
        double p = 1 / (1 + ratio), q = 1 - p, missing = 1;
        if (confirmations > 0)
        {
            // C(2z - 1, z) is half of C(2z, z); from there down to no block of the attacker.
            var term = LastTerm(p * q, confirmations + 1)[0] / 2;
            missing = term;
            for (var made = confirmations; made > 0; made--)
            {
                term *= made / ((made + confirmations - 1.0) * q);
                missing += term * (confirmations + 2 - made);
            }
        }

        return confirmations + missing / (ratio - 1);
    }

    /// <summary>The attacker's share when honest blocks reach each other late.</summary>
    /// <param name="share">His share of all blocks that are made.</param>
    /// <param name="blocksPerDelay">Mean number of blocks, of both sides, made while one travels.</param>
    public static Vec AfterDelay(Vec share, Vec blocksPerDelay)
    {
        var honest = 1 - share;
        return share / (share + honest / (1 + honest * blocksPerDelay));
    }

    /// <summary>C(2n, n) x^n for n = z - 1: never above 1 for x up to 1/4.</summary>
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
