namespace ScenarioGrid.Engine.Statistics;

/// <summary>How the noise of an estimate spreads over groups of paths: enough to compare cells that met the same shocks
/// as pairs, without keeping their paths.</summary>
/// <remarks>
/// <para>
/// Path p of every cell has the same random numbers, so much of the noise of two estimates is the same and cancels in
/// their difference. Paths p, p + 32, p + 64, ... are group p of 32. With h(x) the influence of a path on the statistic
/// (<see cref="Statistic.Influence"/>), H_g its mean in group g and H the mean of these:
/// </para>
/// <code>
/// noise_g     = s.e. (H_g - H) / sqrt(sum over g of (H_g - H)^2)
/// r           = correlation of noise(a) and noise(b) over the groups
/// s.e.(a - b) = sqrt(s.e.(a)^2 + s.e.(b)^2 - 2 r s.e.(a) s.e.(b))
/// </code>
/// <para>
/// The groups tell the correlation only, to within (1 - r^2) / sqrt(31); the scale comes from the whole sample. Cells
/// that share nothing keep the error of independent ones, and equal cells differ by nothing.
/// </para>
/// </remarks>
public static class SharedNoise
{
    /// <summary>Groups of paths.</summary>
    public const int Groups = 32;

    /// <summary>Standard errors that noise explains.</summary>
    public const double ErrorsOfNoise = 2;

    /// <summary>Paths below which the groups tell nothing.</summary>
    private const int PathsLeast = 8;

    /// <summary>The noise of an estimate by group; all 0 where nothing is known of it.</summary>
    /// <param name="statistic">What was estimated.</param>
    /// <param name="sample">From what.</param>
    /// <param name="values">The same in path order.</param>
    /// <param name="error">Standard error of the estimate.</param>
    public static float[] Of(Statistic statistic, Sample sample, ReadOnlySpan<double> values, double error)
    {
        ArgumentNullException.ThrowIfNull(statistic);
        ArgumentNullException.ThrowIfNull(sample);
        var noise = new float[Groups];
        if (!(error > 0) || !double.IsFinite(error) || sample.Paths < PathsLeast || sample.Led is not null)
        {
            return noise;
        }

        var influence = statistic.Influence(sample);
        Span<double> means = stackalloc double[Groups];
        Span<int> counts = stackalloc int[Groups];
        means.Clear();
        counts.Clear();
        for (var path = 0; path < values.Length; path++)
        {
            if (!double.IsNaN(values[path]))
            {
                means[path % Groups] += influence(values[path]);
                counts[path % Groups]++;
            }
        }

        var (sum, groups, squares) = (0.0, 0, 0.0);
        for (var g = 0; g < Groups; g++)
        {
            means[g] /= Math.Max(1, counts[g]);
            sum += means[g];
            groups += counts[g] > 0 ? 1 : 0;
        }

        for (var g = 0; g < Groups; g++)
        {
            means[g] = counts[g] > 0 ? means[g] - sum / groups : 0;
            squares += means[g] * means[g];
        }

        for (var g = 0; g < Groups && squares > 0 && double.IsFinite(squares); g++)
        {
            noise[g] = (float)(error * means[g] / Math.Sqrt(squares));
        }

        return noise;
    }

    /// <summary>The difference a - b, with an interval of two standard errors either way.</summary>
    public static Estimate Difference(in Estimate a, float[]? noiseOfA, in Estimate b, float[]? noiseOfB)
    {
        // Two equal infinities do not differ; their subtraction would say not-a-number.
        var value = a.Value == b.Value ? 0 : a.Value - b.Value;
        var error = ErrorOfDifference(a, noiseOfA, b, noiseOfB);
        return new Estimate(
            value, value - ErrorsOfNoise * error, value + ErrorsOfNoise * error, error, Math.Min(a.Paths, b.Paths));
    }

    /// <summary>Standard error of the difference of two estimates.</summary>
    public static double ErrorOfDifference(in Estimate a, float[]? noiseOfA, in Estimate b, float[]? noiseOfB)
    {
        var (ofA, ofB) = (a.StandardError, b.StandardError);
        if (double.IsInfinity(ofA) || double.IsInfinity(ofB))
        {
            return double.PositiveInfinity;
        }

        var (both, squaresOfA, squaresOfB) = (0.0, 0.0, 0.0);
        for (var g = 0; g < Groups && noiseOfA is not null && noiseOfB is not null; g++)
        {
            both += (double)noiseOfA[g] * noiseOfB[g];
            squaresOfA += (double)noiseOfA[g] * noiseOfA[g];
            squaresOfB += (double)noiseOfB[g] * noiseOfB[g];
        }

        var correlation = both == 0 ? 0 : Math.Clamp(both / Math.Sqrt(squaresOfA * squaresOfB), -1, 1);
        return Math.Sqrt((ofA - ofB) * (ofA - ofB) + 2 * (1 - correlation) * ofA * ofB);
    }
}
