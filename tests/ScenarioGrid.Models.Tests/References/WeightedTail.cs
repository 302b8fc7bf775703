namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The probability that the integer weights of independent events with unequal probabilities sum to at least a
/// threshold.
/// </summary>
/// <remarks>
/// The distribution of the sum is built by dynamic programming, one event at a time. It uses only sums and products of
/// probabilities, so small tails stay accurate. If all weights are 1, the result is the Poisson-binomial tail. The cost
/// is proportional to the number of events times the threshold.
/// </remarks>
public static class WeightedTail
{
    /// <summary>Returns P(sum of the weights of the events that occur &gt;= threshold).</summary>
    /// <param name="weights">Weight of each event, at least 0.</param>
    /// <param name="probabilities">Probability of each event, in [0, 1], with one entry per weight.</param>
    /// <param name="threshold">Threshold. The result is 1 if it is 0 or negative.</param>
    public static double AtLeast(ReadOnlySpan<int> weights, ReadOnlySpan<double> probabilities, int threshold)
    {
        if (weights.Length != probabilities.Length)
        {
            throw new ArgumentException($"{weights.Length} weights but {probabilities.Length} probabilities");
        }

        if (threshold <= 0)
        {
            return 1;
        }

        // below[s] = P(sum so far = s) for s below the threshold. Sums that reach the threshold are absorbed.
        var below = new double[threshold];
        below[0] = 1;
        var reached = 0.0;
        for (var i = 0; i < weights.Length; i++)
        {
            reached += Add(below, weights[i], probabilities[i]);
        }

        return reached;
    }

    /// <summary>Returns the Poisson-binomial tail, P(at least k of the independent events occur).</summary>
    public static double AtLeast(ReadOnlySpan<double> probabilities, int k)
    {
        var ones = new int[probabilities.Length];
        ones.AsSpan().Fill(1);
        return AtLeast(ones, probabilities, k);
    }

    /// <summary>
    /// Adds one event to the distribution, and returns the probability that it takes the sum to the threshold.
    /// </summary>
    private static double Add(double[] below, int weight, double probability)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(weight);
        if (!(probability >= 0 && probability <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(probability), probability, "must be between 0 and 1");
        }

        if (weight == 0)
        {
            return 0;
        }

        var crossed = 0.0;
        for (var s = below.Length - 1; s >= 0; s--)
        {
            var moved = below[s] * probability;
            below[s] *= 1 - probability;
            if (s + weight < below.Length)
            {
                below[s + weight] += moved;
            }
            else
            {
                crossed += moved;
            }
        }

        return crossed;
    }
}
