namespace ScenarioGrid.Analysis.Pareto;

/// <summary>Pareto dominance and the computation of the non-dominated set.</summary>
/// <remarks>
/// A point dominates another when it is at least as good on every objective and better on at least one. In the
/// lexicographic order only an earlier point can dominate a later one, so one sweep suffices: with a running minimum
/// for two objectives and a prefix-minimum tree over the second for three (Kung, Luccio and Preparata, JACM 22, 1975).
/// For more, a tree of bounding boxes finds a dominating point if there is one.
/// </remarks>
internal static class Dominance
{
    /// <summary>Marks the points that no other point dominates.</summary>
    /// <param name="points">One row per point, one column per objective.</param>
    /// <param name="directions">Direction of each objective.</param>
    /// <param name="keepDuplicates">
    /// True to keep every copy of a non-dominated point, false to keep only the first.
    /// </param>
    /// <returns>One flag per point, in the order of the points.</returns>
    /// <exception cref="ArgumentException">A row has the wrong length.</exception>
    public static bool[] FindNonDominated(
        IReadOnlyList<double[]> points, IReadOnlyList<Direction> directions, bool keepDuplicates = true) =>
        FindNonDominated(ObjectiveMatrix.ToMinimisation(points, directions), keepDuplicates);

    /// <summary>
    /// Returns true if the first point is at least as good on every objective and better on at least one.
    /// </summary>
    public static bool Dominates(double[] first, double[] second, IReadOnlyList<Direction> directions) =>
        Dominates(ObjectiveMatrix.ToMinimisation(first, directions, 0),
            ObjectiveMatrix.ToMinimisation(second, directions, 1));

    /// <summary>Marks the non-dominated rows, where lower is better in every column.</summary>
    internal static bool[] FindNonDominated(double[][] rows, bool keepDuplicates)
    {
        var kept = new bool[rows.Length];
        if (rows.Length == 0)
        {
            return kept;
        }

        ISweep sweep = rows[0].Length switch
        {
            <= 2 => new PlaneSweep(),
            3 => new SpaceSweep(rows),
            _ => new TreeSweep(rows),
        };
        var order = ObjectiveMatrix.Order(rows);
        for (var i = 0; i < order.Length;)
        {
            // Equal rows are adjacent and do not dominate each other, so they share one result.
            var row = rows[order[i]];
            var isKept = !sweep.IsDominated(row);
            if (isKept)
            {
                sweep.Add(row);
            }

            var group = i;
            for (; i < order.Length && ObjectiveMatrix.Compare(rows[order[i]], row) == 0; i++)
            {
                kept[order[i]] = isKept && (keepDuplicates || i == group);
            }
        }

        return kept;
    }

    internal static bool Dominates(double[] a, double[] b)
    {
        var better = false;
        for (var j = 0; j < a.Length; j++)
        {
            if (a[j] > b[j])
            {
                return false;
            }

            better |= a[j] < b[j];
        }

        return better;
    }

    /// <summary>A structure that tests whether any of the rows added so far dominates a row.</summary>
    private interface ISweep
    {
        bool IsDominated(double[] row);

        void Add(double[] row);
    }

    /// <summary>
    /// The sweep for one or two objectives. An earlier row dominates if its last value is not greater.
    /// </summary>
    private sealed class PlaneSweep : ISweep
    {
        private double _min;
        private bool _any;

        public bool IsDominated(double[] row) => _any && _min <= row[^1] || _any && row.Length == 1;

        public void Add(double[] row)
        {
            _min = _any ? Math.Min(_min, row[^1]) : row[^1];
            _any = true;
        }
    }

    /// <summary>
    /// The sweep for three objectives. A Fenwick tree yields the minimum third value among the rows whose second value
    /// is not greater.
    /// </summary>
    private sealed class SpaceSweep : ISweep
    {
        private readonly double[] _secondValues;
        private readonly double[] _min;
        private readonly bool[] _any;

        public SpaceSweep(double[][] rows)
        {
            _secondValues = [.. rows.Select(r => r[1]).Distinct().Order()];
            _min = new double[_secondValues.Length + 1];
            _any = new bool[_secondValues.Length + 1];
        }

        public bool IsDominated(double[] row)
        {
            for (var i = Array.BinarySearch(_secondValues, row[1]) + 1; i > 0; i -= i & -i)
            {
                if (_any[i] && _min[i] <= row[2])
                {
                    return true;
                }
            }

            return false;
        }

        public void Add(double[] row)
        {
            for (var i = Array.BinarySearch(_secondValues, row[1]) + 1; i < _min.Length; i += i & -i)
            {
                _min[i] = _any[i] ? Math.Min(_min[i], row[2]) : row[2];
                _any[i] = true;
            }
        }
    }

    /// <summary>The sweep for four or more objectives, which searches a k-d tree for a dominating row.</summary>
    private sealed class TreeSweep(double[][] rows) : ISweep
    {
        private readonly KdTree _tree = new(rows);

        public bool IsDominated(double[] row) => IsDominated(row, 0);

        // The tree already holds all rows. Dominance is transitive, so it is harmless that some are dominated.
        public void Add(double[] row)
        {
        }

        private bool IsDominated(double[] row, int node)
        {
            ref readonly var box = ref _tree.Nodes[node];
            for (var j = 0; j < row.Length; j++)
            {
                if (box.MinValues[j] > row[j])
                {
                    return false;
                }
            }

            if (box.Left != 0)
            {
                return IsDominated(row, box.Left) || IsDominated(row, box.Right);
            }

            for (var i = box.Begin; i < box.End; i++)
            {
                if (Dominates(rows[_tree.Cells[i]], row))
                {
                    return true;
                }
            }

            return false;
        }
    }
}
