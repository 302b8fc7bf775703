namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// The distribution of turnout among delegates with unequal voting power, each of whom independently votes in time with
/// the same probability.
/// </summary>
/// <remarks>
/// <para>Let P(j, s) be the probability that the first j delegates cast votes with a total weight of s.</para>
/// <code>
/// P(j, s) = (1 - p) * P(j - 1, s) + p * P(j - 1, s - weight[j])
/// </code>
/// <para>Weights are integers, in thousandths of all votes. Source: derived for this project.</para>
/// </remarks>
internal sealed class DelegateTurnout
{
    /// <summary>Total weight of all delegates.</summary>
    public const int TotalWeight = 1000;

    private readonly double[] _probabilities = new double[TotalWeight + 1];

    /// <param name="shares">Each delegate's share of the votes. The shares add up to 1.</param>
    /// <param name="voteProbability">Probability p that a delegate votes in time.</param>
    public DelegateTurnout(ReadOnlySpan<double> shares, double voteProbability)
    {
        Weights = new int[shares.Length];
        var sum = 0.0;
        var previousWeight = 0;
        _probabilities[0] = 1;
        for (var j = 0; j < shares.Length; j++)
        {
            sum += shares[j];
            var cumulativeWeight = j == shares.Length - 1 ? TotalWeight : (int)(sum * TotalWeight + 0.5);
            var weight = cumulativeWeight - previousWeight;
            Weights[j] = weight;
            previousWeight = cumulativeWeight;
            for (var votes = cumulativeWeight; votes >= 0; votes--)
            {
                var withVote = votes < weight ? 0 : voteProbability * _probabilities[votes - weight];
                _probabilities[votes] = (1 - voteProbability) * _probabilities[votes] + withVote;
            }
        }
    }

    /// <summary>Weight of each delegate, in thousandths of all votes.</summary>
    public int[] Weights { get; }

    /// <summary>Returns the probability that the turnout is at least the given share of all votes.</summary>
    /// <param name="share">The share, relative to the median number of all votes.</param>
    /// <param name="spread">Standard deviation of the log of the number of all votes, which is lognormal.</param>
    public double AtLeast(double share, double spread = 0)
    {
        var needed = share * TotalWeight;
        var minVotes = spread > 0 ? 1 : needed - 1e-6;
        var probability = 0.0;
        for (var votes = TotalWeight; votes >= 0 && votes >= minVotes; votes--)
        {
            var suffices = spread > 0 ? Gaussian.Cdf(LaneMath.Log(votes / needed) / spread) : 1;
            probability += _probabilities[votes] * suffices;
        }

        return Math.Min(probability, 1);
    }

    /// <summary>Returns a quantile of the turnout, as a share of all votes.</summary>
    public double Quantile(double probability)
    {
        var votes = 0;
        var sum = _probabilities[0];
        while (votes < TotalWeight && sum < probability)
        {
            sum += _probabilities[++votes];
        }

        return (double)votes / TotalWeight;
    }
}
