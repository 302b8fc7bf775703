namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Price jumps with normally distributed log sizes, and their sum over a tick.</summary>
/// <remarks>
/// <para>
/// Given the number N of jumps, the diffusion and the jumps together are one normal variate. Let s be the standard
/// deviation of the diffusion over the tick, and Z a standard normal variate.
/// </para>
/// <code>
/// N          ~ Poisson(expected number of jumps)
/// log return = N * Mean + sqrt(s^2 + N * Deviation^2) * Z
/// </code>
/// <para>Source: R. C. Merton, "Option pricing when underlying stock returns are discontinuous", Journal of Financial
/// Economics 3 (1976).</para>
/// </remarks>
/// <param name="Mean">Mean of the log of a jump.</param>
/// <param name="Deviation">Standard deviation of the log of a jump.</param>
public readonly record struct NormalJumps(double Mean, double Deviation)
{
    // The markets and their regimes use the shared random streams 8001 to 8005.
    private const int SharedStream = 8006;

    /// <summary>Expected relative change of the price at a jump.</summary>
    public double Growth => LaneMath.Expm1(Mean + Deviation * Deviation / 2);

    /// <summary>Mean square of the log of a jump.</summary>
    public double Variance => Mean * Mean + Deviation * Deviation;

    /// <summary>
    /// Returns true if no path in the vector can have a jump. It compares the uniform variate with 1 - mean - 1e-15,
    /// which is below the probability exp(-mean) of no jumps even after rounding.
    /// </summary>
    /// <param name="mean">Expected number of jumps in the tick.</param>
    /// <param name="uniform">The uniform variate from which the number of jumps is drawn.</param>
    public static bool HasNoJumps(Vec mean, Vec uniform) => (uniform <= 1 - mean - 1e-15).All;

    /// <summary>
    /// Draws the number of jumps in a tick from a random stream that all markets share. <paramref name="mean"/> is the
    /// expected number, and a market with a higher one has at least as many jumps.
    /// </summary>
    public static Vec DrawSharedCount(in Tick tick, int i, Vec mean)
    {
        var uniform = tick.SharedUniform(SharedStream, i);
        return HasNoJumps(mean, uniform) ? 0 : Counts.Poisson(mean, uniform);
    }

    /// <summary>
    /// Returns the log return of a tick with jumps. One normal variate drives both the diffusion and the jump sizes, so
    /// they have the same correlation with other markets.
    /// </summary>
    /// <param name="deviation">Standard deviation of the diffusion over the tick.</param>
    /// <param name="jumps">Number of jumps.</param>
    /// <param name="normal">Standard normal of the tick.</param>
    public Vec LogReturn(Vec deviation, Vec jumps, Vec normal)
    {
        var hasJumps = jumps > 0;
        if (hasJumps.None)
        {
            return deviation * normal;
        }

        var totalDeviation = Vec.Sqrt(deviation * deviation + jumps * (Deviation * Deviation));
        return jumps * Mean + Vec.Select(hasJumps, totalDeviation, deviation) * normal;
    }

    /// <summary>Returns the expected sum of the jumps, given the result of <see cref="LogReturn"/>.</summary>
    /// <param name="deviation">Standard deviation of the diffusion over the tick.</param>
    /// <param name="jumps">Number of jumps.</param>
    /// <param name="logReturn">Log return of the diffusion and the jumps together.</param>
    public Vec JumpPart(Vec deviation, Vec jumps, Vec logReturn)
    {
        if ((jumps > 0).None)
        {
            return 0;
        }

        var jumpVariance = jumps * (Deviation * Deviation);
        var share = jumpVariance / Vec.Max(deviation * deviation + jumpVariance, 1e-300);
        return Vec.Where(jumps > 0, jumps * Mean + share * (logReturn - jumps * Mean));
    }

    /// <summary>Draws the sum of the log jump sizes in a tick.</summary>
    /// <param name="words">Random bits. The first uniform determines the count, and the second the sum.</param>
    /// <param name="count">Expected count, at least 0.</param>
    public Vec Sum(RandomWords words, Vec count)
    {
        var uniform = words.Uniform0;
        if (HasNoJumps(count, uniform))
        {
            return 0;
        }

        var n = Counts.Poisson(count, uniform);
        return n * Mean + Vec.Sqrt(n) * Deviation * Gaussian.Inverse(words.Uniform1);
    }
}
