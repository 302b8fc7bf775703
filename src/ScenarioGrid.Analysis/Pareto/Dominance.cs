namespace ScenarioGrid.Analysis.Pareto;

/// <summary>Pareto dominance and the computation of the non-dominated set.</summary>
/// <remarks>
/// <para>A point dominates another when it is at least as good on every objective and better on at least one.</para>
/// <para>
/// If the points are sorted lexicographically, only an earlier point can dominate a later one, so one scan in that
/// order is enough. The scan keeps a running minimum for two objectives, and a tree of prefix minima for three (Kung,
/// Luccio and Preparata, JACM 22, 1975). For more objectives, it searches a k-d tree for a dominating point.
/// </para>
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
        Dominates(
            ObjectiveMatrix.ToMinimisation(first, directions, number: 0),
            ObjectiveMatrix.ToMinimisation(second, directions, number: 1));

    /// <summary>Marks the non-dominated rows, where lower is better in every column.</summary>
    internal static bool[] FindNonDominated(double[][] rows, bool keepDuplicates)
    {
        var kept = new bool[rows.Length];
        if (rows.Length == 0)
        {
            return kept;
        }

        IScan scan = rows[0].Length switch
        {
            <= 2 => new TwoObjectiveScan(),
            3 => new ThreeObjectiveScan(rows),
            _ => new TreeScan(rows),
        };
        var order = ObjectiveMatrix.Order(rows);
        for (var i = 0; i < order.Length;)
        {
            // Equal rows are adjacent and do not dominate each other, so they share one result.
            var row = rows[order[i]];
            var isKept = !scan.IsDominated(row);
            if (isKept)
            {
                scan.Add(row);
            }

            var firstOfEqualRows = i;
            for (; i < order.Length && ObjectiveMatrix.Compare(rows[order[i]], row) == 0; i++)
            {
                kept[order[i]] = isKept && (keepDuplicates || i == firstOfEqualRows);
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
    private interface IScan
    {
        bool IsDominated(double[] row);

        void Add(double[] row);
    }

    /// <summary>
    /// The scan for one or two objectives. An earlier row dominates if its last value is not greater.
    /// </summary>
    private sealed class TwoObjectiveScan : IScan
    {
        private double _min;
        private bool _hasMin;

        public bool IsDominated(double[] row) => _hasMin && _min <= row[^1] || _hasMin && row.Length == 1;

        public void Add(double[] row)
        {
            _min = _hasMin ? Math.Min(_min, row[^1]) : row[^1];
            _hasMin = true;
        }
    }

    /// <summary>
    /// The scan for three objectives. A Fenwick tree yields the minimum third value among the rows whose second value
    /// is not greater.
    /// </summary>
    private sealed class ThreeObjectiveScan : IScan
    {
        private readonly double[] _secondValues;
        private readonly double[] _min;
        private readonly bool[] _hasMin;

        public ThreeObjectiveScan(double[][] rows)
        {
            _secondValues = [.. rows.Select(r => r[1]).Distinct().Order()];
            _min = new double[_secondValues.Length + 1];
            _hasMin = new bool[_secondValues.Length + 1];
        }

        public bool IsDominated(double[] row)
        {
            for (var i = Array.BinarySearch(_secondValues, row[1]) + 1; i > 0; i -= i & -i)
            {
                if (_hasMin[i] && _min[i] <= row[2])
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
                _min[i] = _hasMin[i] ? Math.Min(_min[i], row[2]) : row[2];
                _hasMin[i] = true;
            }
        }
    }

    /// <summary>The scan for four or more objectives, which searches a k-d tree for a dominating row.</summary>
    private sealed class TreeScan(double[][] rows) : IScan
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
