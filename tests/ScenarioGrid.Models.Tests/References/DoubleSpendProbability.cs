using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The probability that an attacker with a share q of block production reverses a payment after z confirmations.
/// </summary>
public static class DoubleSpendProbability
{
    /// <summary>
    /// Evaluates Nakamoto's formula, in which the attacker's progress is Poisson with mean z q/p. The result is 1 if q
    /// is at least 1/2.
    /// </summary>
    /// <remarks>
    /// The formula is 1 - sum over k &lt;= z of Poisson(k) (1 - (q/p)^(z-k)). To avoid cancellation, it is computed as
    /// P(K &gt; z) + sum Poisson(k) (q/p)^(z-k). Source: Nakamoto, "Bitcoin: a peer-to-peer electronic cash system"
    /// (2008), section 11.
    /// </remarks>
    public static double Nakamoto(double q, int z)
    {
        Check(q, z);
        if (q >= 0.5 || z == 0)
        {
            return 1;
        }

        if (q == 0)
        {
            return 0;
        }

        var ratio = q / (1 - q);
        var mean = z * ratio;

        // Sum from k = z downwards, because (q/p)^(z-k) shrinks as k falls.
        var sum = IncompleteGamma.Lower(z + 1, mean);
        var power = 1.0;
        for (var k = z; k >= 0; k--)
        {
            sum += LaneMath.Exp(Stirling.LogPoissonTerm(k, mean)) * power;
            power *= ratio;
        }

        return Math.Min(sum, 1);
    }

    /// <summary>Returns the exact probability, using the code that campaigns run.</summary>
    public static double Exact(double q, int z)
    {
        Check(q, z);
        return BlockRace.SuccessProbability(q, z)[0];
    }

    /// <summary>
    /// Evaluates Nakamoto's formula, given that the z confirmations took <paramref name="pace"/> times their mean time.
    /// </summary>
    /// <remarks>Source: Grunspan and Perez-Marco, arXiv:1702.02867, probability P(z, kappa).</remarks>
    public static double GivenPace(double q, int z, double pace)
    {
        Check(q, z);
        ArgumentOutOfRangeException.ThrowIfNegative(pace);
        if (q >= 0.5 || z == 0)
        {
            return 1;
        }

        if (q == 0)
        {
            return 0;
        }

        var p = 1 - q;
        var logCatchUp = z * (LaneMath.Log(q / p) + pace * (p - q) / p) + IncompleteGamma.LogUpper(z, pace * z);
        return IncompleteGamma.Lower(z, pace * z * q / p) + LaneMath.Exp(logCatchUp);
    }

    /// <summary>
    /// Returns the smallest z from 0 to <paramref name="max"/> whose probability is below the limit, or null.
    /// </summary>
    /// <param name="probability">Probability of success as a decreasing function of z.</param>
    /// <param name="limit">Exclusive upper limit on the probability.</param>
    /// <param name="max">Largest z to try.</param>
    public static int? Confirmations(Func<int, double> probability, double limit, int max)
    {
        if (!(probability(max) < limit))
        {
            return null;
        }

        var low = -1;
        var high = max;
        while (high - low > 1)
        {
            var middle = low + (high - low) / 2;
            (low, high) = probability(middle) < limit ? (low, middle) : (middle, high);
        }

        return high;
    }

    /// <summary>
    /// Returns the largest attacker share b that the chain tolerates under network delay. It solves b = (1 - b)/(1 + (1
    /// - b) lambda delta).
    /// </summary>
    /// <param name="blocksPerDelay">
    /// Mean number of blocks produced within one network delay, lambda delta, at least 0.
    /// </param>
    /// <remarks>Source: Dembo and others, "Everything is a race and Nakamoto always wins", arXiv:2005.10484.</remarks>
    public static double MaxToleratedShare(double blocksPerDelay)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(blocksPerDelay);
        return 2 / (2 + blocksPerDelay + Math.Sqrt(blocksPerDelay * blocksPerDelay + 4));
    }

    private static void Check(double q, int z)
    {
        if (!(q >= 0 && q <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(q), q, "must be between 0 and 1");
        }

        ArgumentOutOfRangeException.ThrowIfNegative(z);
    }
}
