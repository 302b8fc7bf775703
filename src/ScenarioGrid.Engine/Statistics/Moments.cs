namespace ScenarioGrid.Engine.Statistics;

/// <summary>Count, mean and sum of squared deviations of a block, for merging blocks in block order.</summary>
/// <remarks>
/// Floating-point merging is not associative, so always merge in ascending block order to get reproducible results.
/// Source: Chan, Golub and LeVeque, "Updating formulae and a pairwise algorithm", 1979.
/// </remarks>
/// <param name="Count">Number of values.</param>
/// <param name="Mean">Their mean; 0 when there are none.</param>
/// <param name="SquaredDeviations">Sum of squared deviations from the mean.</param>
public readonly record struct Moments(long Count, double Mean, double SquaredDeviations)
{
    /// <summary>Sample variance (divisor n - 1), or 0 for fewer than two values.</summary>
    public double Variance => Count < 2 ? 0 : SquaredDeviations / (Count - 1);

    /// <summary>Computes the moments of one block, summing in the given order.</summary>
    public static Moments Compute(ReadOnlySpan<double> values)
    {
        if (values.IsEmpty)
        {
            return default;
        }

        var sum = new CompensatedSum();
        var squares = new CompensatedSum();
        foreach (var value in values)
        {
            sum.Add(value);
        }

        var mean = sum.Value / values.Length;
        foreach (var value in values)
        {
            squares.Add((value - mean) * (value - mean));
        }

        return new Moments(values.Length, mean, squares.Value);
    }

    /// <summary>Computes the Pearson correlation of two series. Returns NaN if either series is constant.</summary>
    /// <param name="first">The first series.</param>
    /// <param name="second">The second series, of the same length.</param>
    public static double Correlation(ReadOnlySpan<double> first, ReadOnlySpan<double> second)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(second.Length, first.Length);
        var a = Compute(first);
        var b = Compute(second);
        var products = new CompensatedSum();
        for (var i = 0; i < first.Length; i++)
        {
            products.Add((first[i] - a.Mean) * (second[i] - b.Mean));
        }

        return products.Value / (Math.Sqrt(a.SquaredDeviations) * Math.Sqrt(b.SquaredDeviations));
    }

    /// <summary>Returns the combined moments of this block and the next one.</summary>
    public Moments Merge(Moments next)
    {
        if (Count == 0 || next.Count == 0)
        {
            return Count == 0 ? next : this;
        }

        var count = Count + next.Count;
        var meanShift = next.Mean - Mean;
        var share = (double)next.Count / count;
        var squaredDeviations = SquaredDeviations + next.SquaredDeviations + meanShift * meanShift * share * Count;
        return new Moments(count, Mean + meanShift * share, squaredDeviations);
    }
}
