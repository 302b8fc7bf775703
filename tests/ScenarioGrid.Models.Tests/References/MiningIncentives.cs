using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>The gains and costs of a block producer that deviates from the protocol.</summary>
public static class MiningIncentives
{
    /// <summary>Returns a selfish miner's share of the block rewards.</summary>
    /// <param name="alpha">The miner's share of block production, in [0, 1/2).</param>
    /// <param name="gamma">
    /// Share of the honest miners that build on the selfish miner's block in a tie, in [0, 1].
    /// </param>
    /// <remarks>Source: Eyal and Sirer, "Majority is not enough" (2014), equation 8.</remarks>
    public static double SelfishRevenue(double alpha, double gamma)
    {
        var others = 1 - alpha;
        var gain = alpha * others * others * (4 * alpha + gamma * (1 - 2 * alpha)) - alpha * alpha * alpha;
        return gain / (1 - alpha * (1 + (2 - alpha) * alpha));
    }

    /// <summary>Returns the share above which selfish mining is profitable, (1 - gamma)/(3 - 2 gamma).</summary>
    /// <remarks>Source: as <see cref="SelfishRevenue"/>, equation 9.</remarks>
    public static double SelfishThreshold(double gamma) => (1 - gamma) / (3 - 2 * gamma);

    /// <summary>
    /// Returns the largest payment for which a majority attack is unprofitable. It is the hash-rate ratio times the
    /// attack's duration times the block reward.
    /// </summary>
    /// <remarks>Source: Budish, "Trust at scale: the economic limits of cryptocurrencies and blockchains"
    /// (2022).</remarks>
    public static double ValueDeterred(double ratio, int escrow, double blockReward) =>
        ratio * BlockRace.MajorityAttackDuration(ratio, escrow) * blockReward;

    /// <summary>
    /// Returns the probability that a proposer with share p gets at least <paramref name="run"/> consecutive slots.
    /// </summary>
    /// <param name="run">Length of the run, at least 1.</param>
    /// <param name="slots">Total number of slots.</param>
    /// <param name="p">Independent probability of proposing each slot.</param>
    /// <remarks>
    /// f_i = f_(i-1) + (1 - f_(i-run-1)) (1 - p) p^run. Source: Feller, "An Introduction to Probability Theory and Its
    /// Applications" I, section XIII.7.
    /// </remarks>
    public static double ProposerRun(int run, int slots, double p)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(run, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(slots);
        var fullRun = 1.0;
        for (var i = 0; i < run; i++)
        {
            fullRun *= p;
        }

        var reached = new double[slots + 1];
        for (var i = run; i <= slots; i++)
        {
            reached[i] = i == run ? fullRun : reached[i - 1] + (1 - reached[i - run - 1]) * (1 - p) * fullRun;
        }

        return reached[slots];
    }

    /// <summary>
    /// Returns the mean time in seconds from a transaction to its finality, which is two and a half epochs.
    /// </summary>
    /// <remarks>
    /// The transaction's epoch ends after half an epoch on average. Justification and finalisation take two more
    /// (Ethereum consensus specification).
    /// </remarks>
    public static double FinalityTime(int slotsPerEpoch, double slotSeconds) => 2.5 * slotsPerEpoch * slotSeconds;
}
