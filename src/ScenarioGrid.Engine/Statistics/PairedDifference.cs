namespace ScenarioGrid.Engine.Statistics;

/// <summary>The mean difference of a measure between two cells that use common random numbers.</summary>
/// <remarks>
/// With common random numbers, the variance of the per-path difference is much lower than that of either cell. The
/// interval is the paired t interval over the n differences (Law, "Simulation Modeling and Analysis", 10.2.1).
/// </remarks>
public static class PairedDifference
{
    /// <summary>
    /// Estimates the mean of <paramref name="cell"/> - <paramref name="reference"/>, in the unit of the measure.
    /// </summary>
    /// <param name="cell">Values of one cell in path order.</param>
    /// <param name="reference">Values of the other cell, same paths in the same order.</param>
    /// <exception cref="ArgumentException">The lengths differ, are 0, or a difference is not a number.</exception>
    public static Estimate Compute(ReadOnlySpan<double> cell, ReadOnlySpan<double> reference)
    {
        if (cell.Length != reference.Length)
        {
            throw new ArgumentException(
                $"paired cells need the same paths: {cell.Length} against {reference.Length}", nameof(cell));
        }

        var differences = new double[cell.Length];
        for (var path = 0; path < differences.Length; path++)
        {
            // Equal infinities count as a difference of 0, although subtracting them gives NaN.
            differences[path] = cell[path] == reference[path] ? 0 : cell[path] - reference[path];
        }

        return new Mean().Evaluate(new Sample(differences));
    }
}
