namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Zipf's law: shares that fall as a power of the rank, so that a few are large and many are small.</summary>
/// <remarks>
/// <code>
/// share(k) = k^-s / (1 + 2^-s + ... + n^-s),     k = 1 ... n
/// </code>
/// <para>Source: Zipf (1949); the sum is the generalised harmonic number.</para>
/// </remarks>
internal static class Zipf
{
    /// <summary>Returns the share of each rank, largest first. The shares add up to 1.</summary>
    /// <param name="count">Number of ranks, at least 1.</param>
    /// <param name="exponent">The exponent s, at least 0. An exponent of 0 gives equal shares.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    public static double[] Shares(int count, double exponent)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(exponent);
        var shares = new double[count];
        var sum = 0.0;
        for (var rank = count; rank >= 1; rank--)
        {
            shares[rank - 1] = LaneMath.Exp(-exponent * LaneMath.Log((double)rank));
            sum += shares[rank - 1];
        }

        for (var i = 0; i < count; i++)
        {
            shares[i] /= sum;
        }

        return shares;
    }
}
