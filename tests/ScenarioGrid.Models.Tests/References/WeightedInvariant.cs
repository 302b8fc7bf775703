namespace ScenarioGrid.Models.Tests.References;

/// <summary>The invariant of a weighted pool, which a swap without a fee leaves unchanged.</summary>
/// <remarks>Source: Balancer v2 WeightedMath.</remarks>
public static class WeightedInvariant
{
    /// <summary>Computes the product of the balances, each raised to the power of its weight.</summary>
    /// <exception cref="ArgumentException">The counts differ, a balance is not positive, or the weights do not sum to
    /// 1.</exception>
    public static double Compute(ReadOnlySpan<double> balances, ReadOnlySpan<double> weights)
    {
        if (balances.Length != weights.Length)
        {
            throw new ArgumentException($"{balances.Length} balances have {weights.Length} weights");
        }

        double sum = 0;
        double exponent = 0;
        for (var i = 0; i < balances.Length; i++)
        {
            if (!(balances[i] > 0))
            {
                throw new ArgumentException($"balance {i} is {balances[i]}; it must be above 0", nameof(balances));
            }

            sum += weights[i];
            exponent += weights[i] * LaneMath.Log(balances[i]);
        }

        return Math.Abs(sum - 1) < 1e-9
            ? LaneMath.Exp(exponent)
            : throw new ArgumentException($"the weights sum to {sum}, not to 1", nameof(weights));
    }
}
