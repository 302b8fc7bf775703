using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Sensitivity;

/// <summary>How much of the variance of an objective a setting explains by itself, and with its interactions, from
/// cells that differ in it alone.</summary>
/// <remarks>
/// <para>Cells come in rows of k + 2 for k settings: a and b, two points that have nothing in common, and for each
/// setting i the cell ab_i, which is a with the setting i of b. Over n rows, V the variance over a and b:</para>
/// <code>
/// first order  S_i = 1 - mean (f(b) - f(ab_i))^2 / 2V
/// total        T_i =     mean (f(a) - f(ab_i))^2 / 2V
/// s.e.             = sqrt(sum over rows of (d - ratio v)^2 / (n (n - 1))) / V        d / v the ratio of a row
/// </code>
/// <para>Intervals are Student's t, cut to 0 .. 1. Rows of Sobol points are spread more evenly than by chance, so they
/// are wider than they need be. Sources: M. J. W. Jansen, "Analysis of variance designs for model output", Computer
/// Physics Communications 117 (1999); A. Saltelli et al., "Variance based sensitivity analysis of model output",
/// Computer Physics Communications 181 (2010).</para>
/// </remarks>
public static class SobolIndices
{
    /// <summary>Cells of a row.</summary>
    public static int RowOf(int settings) => settings + 2;

    /// <summary>The indices of each setting; none where fewer than two rows are whole, or nothing varies.</summary>
    /// <param name="values">The objective by cell; not finite where a cell has none.</param>
    /// <param name="settings">Number of settings.</param>
    public static IReadOnlyList<(Estimate First, Estimate Total)> Of(IReadOnlyList<double> values, int settings)
    {
        double[][] rows = [.. values.Chunk(RowOf(settings))
            .Where(r => r.Length == RowOf(settings) && r.All(double.IsFinite))];
        var mean = rows.Sum(r => r[0] + r[1]) / (2 * Math.Max(rows.Length, 1));
        double[] variances = [.. rows.Select(r => (Square(r[0] - mean) + Square(r[1] - mean)) / 2)];
        return rows.Length < 2 || variances.Sum() <= 0 ? [] :
        [
            .. Enumerable.Range(2, settings).Select(i => (
                Ratio(variances, [.. rows.Select((r, j) => variances[j] - Square(r[1] - r[i]) / 2)]),
                Ratio(variances, [.. rows.Select(r => Square(r[0] - r[i]) / 2)]))),
        ];
    }

    private static Estimate Ratio(double[] variances, double[] parts)
    {
        var (n, all) = ((double)parts.Length, variances.Sum());
        var ratio = parts.Sum() / all;
        var error = Math.Sqrt(parts.Zip(variances, (d, v) => Square(d - ratio * v)).Sum() * n / (n - 1)) / all;
        var estimate = Estimate.Symmetric(ratio, error, n - 1, parts.Length);
        return estimate with
        {
            Value = Math.Clamp(ratio, 0, 1), Low = Math.Clamp(estimate.Low, 0, 1),
            High = Math.Clamp(estimate.High, 0, 1),
        };
    }

    private static double Square(double value) => value * value;
}
