using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>
/// Pareto dominance under sampling error. A cell is removed from the frontier only by a statistically significant
/// difference.
/// </summary>
/// <remarks>
/// <para>
/// Let f_i(a) be objective i of cell a, where lower is better. Let e_i(a, b) be two standard errors of the difference
/// f_i(a) - f_i(b). Cell b dominates cell a if
/// </para>
/// <code>
/// f_i(b) &lt;= f_i(a) + e_i(a, b)     for every objective i, and
/// f_j(b) &lt;  f_j(a) - e_j(a, b)     for at least one objective j
/// </code>
/// <para>
/// This relation can be cyclic. For example, each of three cells can be significantly better in one objective and
/// insignificantly worse in two. A cell is therefore removed only by a cell that is itself kept and comes earlier in a
/// fixed order. The sort keys are: (1) the sum of the exact objectives, each normalised by its range; (2) the sum of
/// the estimated objectives, each in units of standard errors; (3) the values and the cell number. The first cell is
/// always kept, no cycle is removed entirely, and every removed cell is dominated by a kept cell. With one or two
/// estimated objectives of uniform error, a dominating cell always comes earlier, so the order has no effect. With
/// more, ambiguous cells are kept. Without sampling error, the result is the ordinary non-dominated set.
/// </para>
/// <para>
/// The errors of two cells are treated as independent, unless the caller supplies the error of the paired difference
/// (<see cref="BatchResiduals"/>). A k-d tree finds the dominating cell, so that not every pair of cells has to be
/// compared.
/// </para>
/// </remarks>
internal static class UncertainDominance
{
    /// <summary>Tolerance in standard errors of the difference.</summary>
    public const double ToleranceErrors = BatchResiduals.CriticalValue;

    /// <summary>
    /// Cap on the gap between two adjacent values in standard errors. It is needed because an error can be 0.
    /// </summary>
    private const double MaxGap = 1e9;

    /// <summary>Marks the cells that no other cell dominates significantly.</summary>
    /// <param name="values">One row per cell, one column per objective.</param>
    /// <param name="errors">The non-negative standard errors, in the same shape. An unknown error is infinite.</param>
    /// <param name="directions">Direction of each objective.</param>
    /// <param name="pairedError">
    /// Standard error of the difference of (cell, cell, objective), when known; at most the sum of the two errors.
    /// </param>
    /// <exception cref="ArgumentException">A shape differs, a value is not a number, or an error is
    /// negative.</exception>
    public static bool[] FindNonDominated(
        IReadOnlyList<double[]> values,
        IReadOnlyList<double[]> errors,
        IReadOnlyList<Direction> directions,
        Func<int, int, int, double>? pairedError = null)
    {
        var rows = ObjectiveMatrix.ToMinimisation(values, directions);
        if (errors.Count != rows.Length || errors.Any(e => e.Length != directions.Count || !e.All(v => v >= 0)))
        {
            throw new ArgumentException("every value needs a standard error of at least 0", nameof(errors));
        }

        var order = Order(rows, errors);
        var position = new int[order.Length];
        for (var i = 0; i < order.Length; i++)
        {
            position[order[i]] = i;
        }

        var search = new Search(rows, errors, position, pairedError);
        foreach (var cell in order)
        {
            search.Kept[cell] = !search.IsDominated(cell);
        }

        return search.Kept;
    }

    private static double CombineIndependent(double a, double b) => Math.Sqrt(a * a + b * b);

    /// <summary>Sorts the cells in the fixed order that resolves cycles (see the remarks on the class).</summary>
    private static int[] Order(double[][] rows, IReadOnlyList<double[]> errors)
    {
        var exactSum = new double[rows.Length];
        var estimatedSum = new double[rows.Length];
        var normalised = ObjectiveMatrix.Normalise(rows);
        for (var j = 0; rows.Length > 0 && j < rows[0].Length; j++)
        {
            var isExact = errors.All(e => e[j] is 0 or double.PositiveInfinity);
            var distances = isExact ? [] : ToErrorUnits([.. rows.Select(r => r[j])], [.. errors.Select(e => e[j])]);
            for (var i = 0; i < rows.Length; i++)
            {
                exactSum[i] += isExact ? normalised[i][j] : 0;
                estimatedSum[i] += isExact ? 0 : distances[i];
            }
        }

        var order = Enumerable.Range(0, rows.Length).ToArray();
        Array.Sort(order, (a, b) =>
        {
            if (exactSum[a] != exactSum[b])
            {
                return exactSum[a].CompareTo(exactSum[b]);
            }

            if (estimatedSum[a] != estimatedSum[b])
            {
                return estimatedSum[a].CompareTo(estimatedSum[b]);
            }

            var byValues = ObjectiveMatrix.Compare(rows[a], rows[b]);
            return byValues != 0 ? byValues : a.CompareTo(b);
        });
        return order;
    }

    /// <summary>
    /// Returns each value's distance from the minimum in standard errors. Each gap is divided by its local error,
    /// because errors can grow with the value.
    /// </summary>
    private static double[] ToErrorUnits(double[] values, double[] errors)
    {
        var distances = new double[values.Length];
        var sum = 0.0;
        var ascending = Enumerable.Range(0, values.Length).OrderBy(i => values[i]).ToArray();
        for (var k = 1; k < ascending.Length; k++)
        {
            var last = ascending[k - 1];
            var next = ascending[k];
            var width = values[next] - values[last];
            var error = double.IsFinite(errors[last] + errors[next])
                ? (errors[last] + errors[next]) / 2
                : Math.Min(errors[last], errors[next]);
            sum += width > 0 ? Math.Min(width / error, MaxGap) : 0;
            distances[next] = sum;
        }

        return distances;
    }

    private sealed class Search(
        double[][] rows, IReadOnlyList<double[]> errors, int[] position, Func<int, int, int, double>? paired)
    {
        private readonly KdTree _tree = new(rows, errors, position);

        public bool[] Kept { get; } = new bool[rows.Length];

        public bool IsDominated(int cell) => rows.Length > 0 && IsDominated(cell, 0);

        private bool IsDominated(int cell, int node)
        {
            ref readonly var box = ref _tree.Nodes[node];
            if (box.FirstPosition >= position[cell] || !MayDominate(box, cell))
            {
                return false;
            }

            if (box.Left != 0)
            {
                return IsDominated(cell, box.Left) || IsDominated(cell, box.Right);
            }

            for (var i = box.Begin; i < box.End; i++)
            {
                var other = _tree.Cells[i];
                if (Kept[other] && position[other] < position[cell] && Dominates(other, cell))
                {
                    return true;
                }
            }

            return false;
        }

        private bool Dominates(int b, int a)
        {
            var better = false;
            for (var j = 0; j < rows[a].Length; j++)
            {
                var tolerance = ToleranceErrors
                    * (paired is null ? CombineIndependent(errors[a][j], errors[b][j]) : paired(a, b, j));
                if (!(rows[b][j] <= rows[a][j] + tolerance))
                {
                    return false;
                }

                better |= rows[b][j] < rows[a][j] - tolerance;
            }

            return better;
        }

        /// <summary>Returns false only if no cell in the box can dominate the given cell.</summary>
        private bool MayDominate(in KdTree.Node box, int cell)
        {
            var better = false;
            for (var j = 0; j < rows[cell].Length; j++)
            {
                var error = errors[cell][j];
                var maxError = paired is null ? CombineIndependent(error, box.MaxErrors[j]) : error + box.MaxErrors[j];
                var minError = paired is null ? CombineIndependent(error, box.MinErrors[j]) : 0;
                if (box.MinValues[j] > rows[cell][j] + ToleranceErrors * maxError)
                {
                    return false;
                }

                better |= box.MinValues[j] < rows[cell][j] - ToleranceErrors * minError;
            }

            return better;
        }
    }
}
