using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Sensitivity;

/// <summary>First-order and total-effect Sobol indices of an objective, estimated from a Saltelli design.</summary>
/// <remarks>
/// <para>
/// For k parameters, the design has rows of k + 2 cells. Each row contains two independent points a and b and, for each
/// parameter i, the point ab_i, which is a with parameter i taken from b. Let f be the objective and V its variance
/// over all points a and b. The means are taken over the rows:
/// </para>
/// <code>
/// first order = 1 - mean((f(b) - f(ab_i))^2) / (2 * V)
/// total       = mean((f(a) - f(ab_i))^2) / (2 * V)
/// </code>
/// <para>
/// Each index is a ratio of two means, and its standard error comes from the delta method. The intervals use Student's
/// t and are clamped to [0, 1]. They are conservative, because Sobol points are spread more evenly than random points.
/// </para>
/// <para>
/// Sources: M. J. W. Jansen, "Analysis of variance designs for model output", Computer Physics Communications 117
/// (1999); A. Saltelli et al., "Variance based sensitivity analysis of model output", Computer Physics Communications
/// 181 (2010).
/// </para>
/// </remarks>
internal static class SobolIndices
{
    /// <summary>Returns the number of cells per row for the given number of parameters.</summary>
    public static int GetRowLength(int parameterCount) => parameterCount + 2;

    /// <summary>
    /// Estimates the indices of each parameter. Returns an empty list if fewer than two rows are complete or the
    /// objective is constant.
    /// </summary>
    /// <param name="values">The objective in each cell, or a non-finite value if it is missing.</param>
    /// <param name="parameterCount">The number of parameters.</param>
    public static IReadOnlyList<(Estimate First, Estimate Total)> Compute(
        IReadOnlyList<double> values, int parameterCount)
    {
        double[][] rows = [.. values.Chunk(GetRowLength(parameterCount))
            .Where(r => r.Length == GetRowLength(parameterCount) && r.All(double.IsFinite))];
        var mean = rows.Sum(r => r[0] + r[1]) / (2 * Math.Max(rows.Length, 1));
        double[] variances = [.. rows.Select(r => (Square(r[0] - mean) + Square(r[1] - mean)) / 2)];
        if (rows.Length < 2 || variances.Sum() <= 0)
        {
            return [];
        }

        Estimate FirstOrder(int i) =>
            Ratio(variances, [.. rows.Select((r, j) => variances[j] - Square(r[1] - r[i]) / 2)]);
        Estimate TotalEffect(int i) => Ratio(variances, [.. rows.Select(r => Square(r[0] - r[i]) / 2)]);
        return [.. Enumerable.Range(2, parameterCount).Select(i => (FirstOrder(i), TotalEffect(i)))];
    }

    private static Estimate Ratio(double[] variances, double[] numerators)
    {
        var n = (double)numerators.Length;
        var totalVariance = variances.Sum();
        var ratio = numerators.Sum() / totalVariance;
        var squaredResiduals = numerators.Zip(variances, (numerator, variance) => Square(numerator - ratio * variance));
        var error = Math.Sqrt(squaredResiduals.Sum() * n / (n - 1)) / totalVariance;
        var estimate = Estimate.Symmetric(ratio, error, n - 1, numerators.Length);
        return estimate with
        {
            Value = Math.Clamp(ratio, 0, 1),
            Low = Math.Clamp(estimate.Low, 0, 1),
            High = Math.Clamp(estimate.High, 0, 1),
        };
    }

    private static double Square(double value) => value * value;
}
