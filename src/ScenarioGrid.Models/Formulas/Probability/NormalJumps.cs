namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Jumps whose logs are normal: their sum over a tick.</summary>
/// <remarks>
/// <code>
/// N ~ Poisson(mean),   J = N m + sqrt(N) d Z'
/// s Z + J = N m + sqrt(s^2 + N d^2) Z                the diffusion of the tick and its jumps are one normal
/// </code>
/// <para>Source: R. C. Merton, "Option pricing when underlying stock returns are discontinuous", Journal of Financial
/// Economics 3 (1976).</para>
/// </remarks>
/// <param name="Mean">Mean of the log of a jump.</param>
/// <param name="Deviation">Standard deviation of the log of a jump.</param>
public readonly record struct NormalJumps(double Mean, double Deviation)
{
    // Shared draws 8001 to 8005 are those of the markets and their regimes.
    private const int SharedClock = 8006;

    /// <summary>Expected relative change of the price at a jump.</summary>
    public double Growth => LaneMath.Expm1(Mean + Deviation * Deviation / 2);

    /// <summary>Mean square of the log of a jump.</summary>
    public double Variance => Mean * Mean + Deviation * Deviation;

    /// <summary>True when the count is 0 on all paths of the vector: u at most 1 - mean, which is below e^-mean by more
    /// than rounding.</summary>
    public static bool AreNone(Vec mean, Vec uniform) => (uniform <= 1 - mean - 1e-15).All;

    /// <summary>Number of jumps in a tick, at times that all markets share: where the mean is higher there are at least
    /// as many.</summary>
    public static Vec Together(in Tick tick, int i, Vec mean)
    {
        var uniform = tick.SharedUniform(SharedClock, i);
        return AreNone(mean, uniform) ? 0 : Counts.Poisson(mean, uniform);
    }

    /// <summary>Log-return of a tick with jumps, whose sizes have the correlation of the normal.</summary>
    /// <param name="deviation">Standard deviation of the diffusion over the tick.</param>
    /// <param name="jumps">Number of jumps.</param>
    /// <param name="normal">Standard normal of the tick.</param>
    public Vec Return(Vec deviation, Vec jumps, Vec normal)
    {
        var any = jumps > 0;
        if (any.None)
        {
            return deviation * normal;
        }

        var both = Vec.Sqrt(deviation * deviation + jumps * (Deviation * Deviation));
        return jumps * Mean + Vec.Select(any, both, deviation) * normal;
    }

    /// <summary>Sum of the logs of the jumps of a tick.</summary>
    /// <param name="words">The random words: the first uniform decides the count, the second the sum.</param>
    /// <param name="count">Expected count, at least 0.</param>
    public Vec Sum(Words4 words, Vec count)
    {
        var uniform = words.Uniform0;
        if (AreNone(count, uniform))
        {
            return 0;
        }

        var n = Counts.Poisson(count, uniform);
        return n * Mean + Vec.Sqrt(n) * Deviation * Gaussian.Inverse(words.Uniform1);
    }
}
