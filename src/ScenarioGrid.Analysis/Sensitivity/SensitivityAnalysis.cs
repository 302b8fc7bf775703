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

        var mean = values.Aggregate(0.0, (sum, v) => sum + v) / values.Count;
        var variance = values.Aggregate(0.0, (sum, v) => sum + (v - mean) * (v - mean)) / values.Count;
        var design = new Design(settings, values, mean, variance);
        var axes = parameters.Select((name, axis) =>
            design.IsGrid ? design.Exact(name, axis) : design.Binned(name, axis));
        return new SensitivityAnalysis(
            design.IsGrid, mean, variance, [.. axes], design.IsGrid ? design.Interactions(parameters) : []);
    }

    private sealed class Design
    {
        private readonly IReadOnlyList<double[]> _settings;
        private readonly double[] _deviations;
        private readonly double _mean;
        private readonly double _variance;
        private readonly double[][] _levels;
        private readonly int[][] _levelOf;
        private readonly bool _isNearlyGrid;

        public Design(IReadOnlyList<double[]> settings, IReadOnlyList<double> values, double mean, double variance)
        {
            _settings = settings;
            _mean = mean;
            _variance = variance;
            _deviations = [.. values.Select(v => v - mean)];
            var axes = settings[0].Length;
            _levels =
                [.. Enumerable.Range(0, axes).Select(a => settings.Select(s => s[a]).Distinct().Order().ToArray())];
            _levelOf = [.. settings.Select(s => s.Select((v, a) => Array.BinarySearch(_levels[a], v)).ToArray())];
            var gridSize = _levels.Aggregate(1.0, (p, l) => p * l.Length);
            _isNearlyGrid = gridSize <= 2.0 * settings.Count;
            IsGrid = gridSize == settings.Count
                && Groups(Enumerable.Range(0, axes).ToArray()).Count == settings.Count;
        }

        public bool IsGrid { get; }

        public AxisEffect Exact(string name, int axis)
        {
            var means = Means([axis]);
            var others = Enumerable.Range(0, _levels.Length).Where(a => a != axis).ToArray();
            return new AxisEffect(name, Share(GetVarianceOfMeans(means)),
                Math.Max(0, Share(_variance - GetVarianceOfMeans(Means(others)))),
                [.. _levels[axis].Select((setting, level) => (setting, _mean + means[level]))]);
        }

        public Interaction[] Interactions(IReadOnlyList<string> parameters) =>
        [
            .. from i in Enumerable.Range(0, _levels.Length)
               from j in Enumerable.Range(i + 1, _levels.Length - i - 1)
               select new Interaction(parameters[i], parameters[j], Share(GetInteractionVariance(i, j))),
        ];

        public AxisEffect Binned(string name, int axis)
        {
            var n = _deviations.Length;
            var order = Enumerable.Range(0, n).OrderBy(c => _settings[c][axis]).ThenBy(c => c).ToArray();
            var bins = Bins(order, axis);
            var levels = new List<(double, double)>();
            var betweenBins = 0.0;
            foreach (var (begin, end) in bins)
            {
                var setting = 0.0;
                var sum = 0.0;
                for (var i = begin; i < end; i++)
                {
                    setting += _settings[order[i]][axis];
                    sum += _deviations[order[i]];
                }

                var count = end - begin;
                betweenBins += sum * sum / count;
                levels.Add((setting / count, _mean + sum / count));
            }

            // Within-bin variance inflates the between-bin sum of squares by (bins - 1) times the within-bin mean
            // square.
            var total = _variance * n;
            var withinBins = n > bins.Count ? (total - betweenBins) / (n - bins.Count) : 0;
            var share = total > 0 ? Math.Clamp((betweenBins - (bins.Count - 1) * withinBins) / total, 0, 1) : 0;
            return new AxisEffect(name, share, double.NaN, levels);
        }

        /// <summary>
        /// Divides the sorted cells into bins of equal count, or one bin per level if there are few levels. Equal
        /// values share a bin.
        /// </summary>
        private List<(int Begin, int End)> Bins(int[] order, int axis)
        {
            var n = order.Length;
            var maxBins = Math.Clamp((int)Math.Sqrt(n / 2.0), 1, MaxBins);
            var bins = new List<(int, int)>();
            var target = _isNearlyGrid || _levels[axis].Length <= maxBins ? 1 : (n + maxBins - 1) / maxBins;
            for (var begin = 0; begin < n;)
            {
                var end = Math.Min(n, begin + target);
                while (end < n && _settings[order[end]][axis] == _settings[order[end - 1]][axis])
                {
                    end++;
                }

                bins.Add((begin, end));
                begin = end;
            }

            return bins;
        }

        private double GetInteractionVariance(int i, int j)
        {
            var rows = Means([i]);
            var columns = Means([j]);
            var cells = Means([i, j]);
            var sum = 0.0;
            for (var a = 0; a < rows.Count; a++)
            {
                for (var b = 0; b < columns.Count; b++)
                {
                    var joint = cells[a + b * rows.Count] - rows[a] - columns[b];
                    sum += joint * joint;
                }
            }

            return sum / (rows.Count * columns.Count);
        }

        private double Share(double part) => _variance > 0 ? part / _variance : 0;

        /// <summary>Returns the variance of the group means. On a full grid, all groups have the same size.</summary>
        private static double GetVarianceOfMeans(SortedDictionary<long, double> means)
        {
            var sum = 0.0;
            foreach (var mean in means.Values)
            {
                sum += mean * mean;
            }

            return sum / means.Count;
        }

        /// <summary>
        /// Returns the mean deviation for each combination of levels of the given axes. The first axis varies fastest.
        /// </summary>
        private SortedDictionary<long, double> Means(int[] axes)
        {
            var means = new SortedDictionary<long, double>();
            foreach (var (group, cells) in Groups(axes))
            {
                var sum = 0.0;
                foreach (var cell in cells)
                {
                    sum += _deviations[cell];
                }

                means[group] = sum / cells.Count;
            }

            return means;
        }

        private Dictionary<long, List<int>> Groups(int[] axes)
        {
            var groups = new Dictionary<long, List<int>>();
            for (var cell = 0; cell < _levelOf.Length; cell++)
            {
                long group = 0;
                for (var k = axes.Length - 1; k >= 0; k--)
                {
                    group = group * _levels[axes[k]].Length + _levelOf[cell][axes[k]];
                }

                if (!groups.TryGetValue(group, out var cells))
                {
                    cells = [];
                    groups[group] = cells;
                }

                cells.Add(cell);
            }

            return groups;
        }
    }
}
