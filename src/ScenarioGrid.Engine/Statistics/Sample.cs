namespace ScenarioGrid.Engine.Statistics;

/// <summary>The values of one measure on all paths of a cell, with their sorted order and central moments.</summary>
/// <remarks>
/// Sums are compensated (Neumaier 1974) and taken in path order, so the results do not depend on the block size.
/// Infinite values are allowed, for example the repayment time of a debt that is never repaid. NaN means that the
/// measured event did not occur on the path, and such paths are excluded.
/// </remarks>
public sealed class Sample
{
    private readonly double[] _sorted;
    private WorstPath? _highest;
    private WorstPath? _lowest;

    /// <param name="values">One value per path, in path order; at least one.</param>
    /// <param name="lowest">The lower bound of the measure.</param>
    /// <param name="highest">The upper bound of the measure.</param>
    /// <exception cref="ArgumentException">There are no paths.</exception>
    public Sample(
        ReadOnlySpan<double> values, double lowest = double.NegativeInfinity, double highest = double.PositiveInfinity)
    {
        if (values.IsEmpty)
        {
            throw new ArgumentException("a sample needs at least one path", nameof(values));
        }

        LowerBound = lowest;
        UpperBound = highest;
        var valid = new double[values.Length];
        var count = 0;
        foreach (var value in values)
        {
            if (!double.IsNaN(value))
            {
                // Adding 0 converts -0 to 0, so that the result cannot depend on how the sort orders the two.
                valid[count++] = value + 0.0;
            }
        }

        _sorted = count == valid.Length ? valid : valid[..count];
        (Mean, SquaredDeviations, FourthPowers) = ComputeCentralSums(_sorted);
        Array.Sort(_sorted);
    }

    /// <summary>The highest path that upper confidence bounds must allow for, or null.</summary>
    public WorstPath? Highest
    {
        get => _highest;
        init => _highest = value;
    }

    /// <summary>The lowest path that lower confidence bounds must allow for, or null.</summary>
    public WorstPath? Lowest
    {
        get => _lowest;
        init => _lowest = value;
    }

    /// <summary>Lower bound of the measure, or -infinity if it has none.</summary>
    public double LowerBound { get; }

    /// <summary>Upper bound of the measure, or +infinity if it has none.</summary>
    public double UpperBound { get; }

    /// <summary>Number of paths that have a value. It is 0 if the measured event never occurred.</summary>
    public int Paths => _sorted.Length;

    /// <summary>The values in ascending order.</summary>
    public ReadOnlySpan<double> Sorted => _sorted;

    /// <summary>Smallest value.</summary>
    public double Min => _sorted[0];

    /// <summary>Largest value.</summary>
    public double Max => _sorted[^1];

    /// <summary>True when no value is infinite.</summary>
    public bool IsFinite => double.IsFinite(Min) && double.IsFinite(Max);

    /// <summary>
    /// Arithmetic mean. It is infinite if there are infinite values of one sign, and NaN if both signs occur.
    /// </summary>
    public double Mean { get; }

    /// <summary>Sum of squared deviations from the mean, or NaN unless <see cref="IsFinite"/>.</summary>
    public double SquaredDeviations { get; }

    /// <summary>Sum of fourth powers of deviations from the mean, or NaN unless <see cref="IsFinite"/>.</summary>
    public double FourthPowers { get; }

    /// <summary>Mean squared deviation from the mean.</summary>
    public double Variance => SquaredDeviations / Paths;

    /// <summary>Excess kurtosis. It is 0 for a normal distribution and NaN if all values are equal.</summary>
    public double ExcessKurtosis => FourthPowers / Paths / (Variance * Variance) - 3;

    /// <summary>
    /// Returns the empirical quantile, which is the smallest value with at least the share q of the paths at or below
    /// it.
    /// </summary>
    /// <param name="q">Share of the paths, in (0, 1).</param>
    public double Quantile(double q) => _sorted[Rank(q, Paths) - 1];

    /// <summary>Returns the same values with other worst paths.</summary>
    internal Sample WithWorstPaths(WorstPath? highest, WorstPath? lowest)
    {
        var copy = (Sample)MemberwiseClone();
        copy._highest = highest;
        copy._lowest = lowest;
        return copy;
    }

    /// <summary>
    /// Returns ceil(n * q), clamped to the range 1 to n. A product within rounding error of an integer is treated as
    /// that integer.
    /// </summary>
    internal static long Rank(double q, long n)
    {
        var product = q * n;
        var nearest = Math.Round(product);
        var rank = Math.Abs(product - nearest) <= 1e-9 * Math.Max(1, nearest) ? nearest : Math.Ceiling(product);
        return (long)Math.Clamp(rank, 1, n);
    }

    private static CentralSums ComputeCentralSums(ReadOnlySpan<double> values)
    {
        var sum = new CompensatedSum();
        foreach (var value in values)
        {
            sum.Add(value);
        }

        var mean = sum.Value / values.Length;
        var squares = new CompensatedSum();
        var fourths = new CompensatedSum();
        foreach (var value in values)
        {
            var square = (value - mean) * (value - mean);
            squares.Add(square);
            fourths.Add(square * square);
        }

        return new CentralSums(mean, squares.Value, fourths.Value);
    }

    private readonly record struct CentralSums(double Mean, double Squares, double Fourths);
}

/// <summary>A running sum that compensates for rounding error (Neumaier 1974).</summary>
internal struct CompensatedSum
{
    private double _sum;
    private double _compensation;

    /// <summary>The current sum. It is infinite or NaN whenever the uncompensated sum is.</summary>
    public readonly double Value => double.IsFinite(_sum) ? _sum + _compensation : _sum;

    public void Add(double value)
    {
        var next = _sum + value;
        _compensation += Math.Abs(_sum) >= Math.Abs(value) ? _sum - next + value : value - next + _sum;
        _sum = next;
    }
}
