namespace ScenarioGrid.Models.Tests.References;

/// <summary>Formulas for k-of-n signers: quorum size, probability of compromise, liveness and signing time.</summary>
public static class Quorum
{
    /// <summary>Returns the number of signatures in a two-thirds quorum, floor(2 n / 3) + 1.</summary>
    /// <remarks>Source: Wormhole, whitepaper and node code (wormhole-foundation/wormhole @640e184,
    /// CalculateQuorum).</remarks>
    public static int TwoThirds(int n)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(n);
        return (int)(2L * n / 3) + 1;
    }

    /// <summary>
    /// Returns the probability that at least k of n signers are compromised, each with probability p and the given
    /// pairwise correlation.
    /// </summary>
    /// <remarks>
    /// The count is binomial for a correlation of 0, and beta-binomial otherwise (<see cref="BetaBinomialTail"/>).
    /// </remarks>
    public static double Theft(int n, int k, double p, double correlation = 0) =>
        BetaBinomialTail.AtLeast(n, k, p, correlation);

    /// <summary>
    /// Returns the probability that at least k keys are compromised, if independent organisations each hold several
    /// keys.
    /// </summary>
    /// <param name="keys">Number of keys of each organisation. They are compromised together.</param>
    /// <param name="p">Probability that each organisation is compromised.</param>
    /// <param name="k">Number of keys that the attacker needs.</param>
    public static double TheftByOrganisation(ReadOnlySpan<int> keys, ReadOnlySpan<double> p, int k) =>
        WeightedTail.AtLeast(keys, p, k);

    /// <summary>
    /// Returns the probability that at least k of n signers are online, each with the given availability.
    /// </summary>
    public static double Liveness(int n, int k, double availability) => BinomialTail.AtLeast(n, k, availability);

    /// <summary>
    /// Returns the mean time to the k-th of n signatures, in the unit of the mean. Each signing time is exponential
    /// with the given mean.
    /// </summary>
    /// <remarks>
    /// By the order statistics of exponentials, the result is mean * (H(n) - H(n - k)), where H(n) is the n-th harmonic
    /// number.
    /// </remarks>
    public static double SigningTime(int n, int k, double mean)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(k, n);
        var sum = 0.0;
        for (var i = n; i > n - k; i--)
        {
            sum += 1.0 / i;
        }

        return mean * sum;
    }
}
