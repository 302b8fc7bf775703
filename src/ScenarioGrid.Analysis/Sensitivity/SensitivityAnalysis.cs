using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Sensitivity;

/// <summary>The effect of one swept parameter on one objective.</summary>
/// <param name="Parameter">Name of the parameter.</param>
/// <param name="Share">
/// The first-order index, which is the share of the variance that the parameter explains by itself (0 to 1).
/// </param>
/// <param name="TotalShare">
/// The total-effect index, which includes all interactions. It is NaN for a binned estimate.
/// </param>
/// <param name="Levels">
/// The mean objective at each swept value of the parameter, in ascending order of that value. For a binned estimate,
/// there is one entry per bin, at the mean setting of the bin.
/// </param>
public sealed record AxisEffect(
    string Parameter, double Share, double TotalShare, IReadOnlyList<(double Setting, double Mean)> Levels)
{
    /// <summary>
    /// Both indices with confidence intervals (see <see cref="SobolIndices"/>). It is null unless the sweep uses a
    /// Saltelli design.
    /// </summary>
    public (Estimate First, Estimate Total)? Indices { get; init; }
}

/// <summary>The share of variance that two parameters explain jointly, beyond their first-order effects.</summary>
public sealed record Interaction(string First, string Second, double Share);

/// <summary>The variance-based sensitivity analysis of an objective with respect to the swept parameters.</summary>
/// <remarks>
/// <para>
/// On a full grid the indices are exact (functional analysis of variance with equal weight per cell). Let Y be the
/// objective, V its variance over all cells, and x_i parameter i:
/// </para>
/// <code>
/// first order = Var(E[Y | x_i]) / V
/// pair        = Var(E[Y | x_i, x_j] - E[Y | x_i] - E[Y | x_j] + E[Y]) / V
/// total       = 1 - Var(E[Y | all parameters except x_i]) / V
/// </code>
/// <para>
/// For a sampled design (Sobol, Latin hypercube), the values of each parameter are divided into bins of equal count.
/// The first-order index is estimated from the bin means and corrected for within-bin variance (omega squared). Pair
/// and total indices are not estimated. A grid with missing cells is treated in the same way, with one bin per value.
/// <see cref="IsExact"/> indicates which method was used. Sources: Sobol (1993); Saltelli et al., "Global Sensitivity
/// Analysis: The Primer" (2008), 1.2 and 4.
/// </para>
/// </remarks>
/// <param name="IsExact">True for a full grid, false for a binned estimate.</param>
/// <param name="Mean">Mean of the objective over the cells.</param>
/// <param name="Variance">Variance over the cells (divisor n).</param>
/// <param name="Axes">One effect per parameter.</param>
/// <param name="Interactions">One per pair of parameters on a full grid; empty for a sampled design.</param>
public sealed record SensitivityAnalysis(
    bool IsExact, double Mean, double Variance,
    IReadOnlyList<AxisEffect> Axes, IReadOnlyList<Interaction> Interactions)
{
    private const int MaxBins = 32;

    /// <summary>Decomposes the variance of one objective.</summary>
    /// <param name="settings">One row per cell, one column per parameter.</param>
    /// <param name="values">The objective in each cell; finite.</param>
    /// <param name="parameters">Names of the parameters.</param>
    /// <exception cref="ArgumentException">Shapes differ, there is no cell, or a value is not finite.</exception>
    public static SensitivityAnalysis Compute(
        IReadOnlyList<double[]> settings, IReadOnlyList<double> values, IReadOnlyList<string> parameters)
    {
        if (settings.Count == 0 || settings.Count != values.Count
            || settings.Any(s => s.Length != parameters.Count) || values.Any(v => !double.IsFinite(v)))
        {
            throw new ArgumentException(
                "every cell needs one setting per parameter and a finite value", nameof(values));
        }

        return Compute(new SettingLevels(settings.Count, parameters.Count, settings), [.. values], parameters);
    }

    /// <summary>Decomposes the variance of finite values, one for each cell.</summary>
    internal static SensitivityAnalysis Compute(SettingLevels levels, double[] values, IEnumerable<string> parameters)
    {
        var mean = values.Aggregate(0.0, (sum, v) => sum + v) / values.Length;
        var variance = values.Aggregate(0.0, (sum, v) => sum + (v - mean) * (v - mean)) / values.Length;
        var design = new Design(levels, Array.ConvertAll(values, value => value - mean), mean, variance);
        var axes = parameters.Select((name, axis) =>
            design.IsGrid ? design.Exact(name, axis) : design.Binned(name, axis));
        return new SensitivityAnalysis(
            design.IsGrid, mean, variance, [.. axes], design.IsGrid ? design.Interactions([.. parameters]) : []);
    }

    private sealed class Design(SettingLevels levels, double[] deviations, double mean, double variance)
    {
        private readonly int[] _axes = [.. Enumerable.Range(0, levels.Values.Length)];
        private bool? _isGrid;

        public bool IsGrid => _isGrid ??=
            levels.CountGroups(_axes) == levels.Count && !levels.Total(deviations, _axes).Counts.Contains(0);

        public AxisEffect Exact(string name, int axis)
        {
            var means = Means(axis);
            var others = Array.FindAll(_axes, other => other != axis);
            return new AxisEffect(name, Share(GetMeanSquare(means)),
                Math.Max(0, Share(variance - GetMeanSquare(Means(others)))),
                [.. levels.Values[axis].Select((setting, level) => (setting, mean + means[level]))]);
        }

        public Interaction[] Interactions(string[] parameters) =>
        [
            .. from i in _axes
               from j in _axes[(i + 1)..]
               select new Interaction(parameters[i], parameters[j], Share(GetInteractionVariance(i, j))),
        ];

        /// <summary>Uses bins of equal count, or one for each level if there are few.</summary>
        public AxisEffect Binned(string name, int axis)
        {
            var n = levels.Count;
            var maxBins = Math.Clamp((int)Math.Sqrt(n / 2.0), 1, MaxBins);
            var values = levels.Values[axis];
            var hasFewLevels = levels.CountGroups(_axes) <= 2.0 * n || values.Length <= maxBins;
            var target = hasFewLevels ? 1 : (n + maxBins - 1) / maxBins;
            var (counts, sums) = levels.Total(deviations, axis);
            var bins = new List<(double, double)>();
            var betweenBins = 0.0;
            for (var level = 0; level < values.Length;)
            {
                var count = 0;
                var setting = 0.0;
                var sum = 0.0;
                for (; level < values.Length && count < target; level++)
                {
                    count += counts[level];
                    setting += counts[level] * values[level];
                    sum += sums[level];
                }

                betweenBins += sum * sum / count;
                bins.Add((setting / count, mean + sum / count));
            }

            // Within-bin variance inflates the between-bin sum of squares by (bins - 1) times the within-bin mean
            // square.
            var total = variance * n;
            var withinBins = n > bins.Count ? (total - betweenBins) / (n - bins.Count) : 0;
            var share = total > 0 ? Math.Clamp((betweenBins - (bins.Count - 1) * withinBins) / total, 0, 1) : 0;
            return new AxisEffect(name, share, double.NaN, bins);
        }

        /// <summary>Returns the variance of group means. On a full grid, all groups have the same size.</summary>
        private static double GetMeanSquare(double[] means) =>
            means.Aggregate(0.0, (sum, m) => sum + m * m) / means.Length;

        private double GetInteractionVariance(int i, int j)
        {
            var rows = Means(i);
            var columns = Means(j);
            var joint = Means(i, j).Select((both, at) => both - rows[at % rows.Length] - columns[at / rows.Length]);
            return GetMeanSquare([.. joint]);
        }

        private double Share(double part) => variance > 0 ? part / variance : 0;

        /// <summary>Returns the mean deviation for each combination of levels of the given axes.</summary>
        private double[] Means(params int[] axes)
        {
            var (counts, sums) = levels.Total(deviations, axes);
            return [.. sums.Zip(counts, (sum, count) => sum / count)];
        }
    }
}
