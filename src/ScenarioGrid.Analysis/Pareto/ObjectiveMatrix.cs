namespace ScenarioGrid.Analysis.Pareto;

/// <summary>
/// Operations on a matrix of objective values, with one row per cell and one column per objective. Lower values are
/// better.
/// </summary>
internal static class ObjectiveMatrix
{
    /// <summary>Copies the rows with maximised columns negated.</summary>
    /// <exception cref="ArgumentException">A row has the wrong length.</exception>
    public static double[][] ToMinimisation(IReadOnlyList<double[]> points, IReadOnlyList<Direction> directions)
    {
        var rows = new double[points.Count][];
        for (var i = 0; i < rows.Length; i++)
        {
            rows[i] = ToMinimisation(points[i], directions, i);
        }

        return rows;
    }

    /// <summary>
    /// Copies one row with maximised columns negated. The row's number appears only in error messages.
    /// </summary>
    public static double[] ToMinimisation(double[] point, IReadOnlyList<Direction> directions, int number)
    {
        if (point.Length != directions.Count)
        {
            throw new ArgumentException(
                $"row {number} has {point.Length} values for {directions.Count} objectives", nameof(point));
        }

        var row = new double[point.Length];
        for (var j = 0; j < row.Length; j++)
        {
            // Adding 0 turns -0 into 0, so that equal values compare equal in every sort.
            row[j] = (directions[j] == Direction.Minimise ? point[j] : -point[j]) + 0.0;
            if (double.IsNaN(row[j]))
            {
                // A cell without data for an objective ranks last on it.
                row[j] = double.PositiveInfinity;
            }
        }

        return row;
    }

    /// <summary>Compares two rows column by column.</summary>
    public static int Compare(double[] a, double[] b)
    {
        for (var j = 0; j < a.Length; j++)
        {
            if (a[j] != b[j])
            {
                return a[j] < b[j] ? -1 : 1;
            }
        }

        return 0;
    }

    /// <summary>Returns the row indices in lexicographic order of the rows. Equal rows are ordered by index.</summary>
    public static int[] Order(double[][] rows)
    {
        var order = new int[rows.Length];
        for (var i = 0; i < order.Length; i++)
        {
            order[i] = i;
        }

        Array.Sort(order, (a, b) => Compare(rows[a], rows[b]) is var c && c != 0 ? c : a.CompareTo(b));
        return order;
    }

    /// <summary>
    /// Scales each column so that its best value is 0 and its worst is 1. A constant column becomes 0.
    /// </summary>
    /// <remarks>An infinite value counts as 1 if it is bad and 0 if it is good, and does not stretch the
    /// range.</remarks>
    public static double[][] Normalise(double[][] rows)
    {
        var normalised = rows.Select(r => new double[r.Length]).ToArray();
        for (var j = 0; rows.Length > 0 && j < rows[0].Length; j++)
        {
            var best = double.PositiveInfinity;
            var worst = double.NegativeInfinity;
            foreach (var row in rows.Where(r => double.IsFinite(r[j])))
            {
                best = Math.Min(best, row[j]);
                worst = Math.Max(worst, row[j]);
            }

            for (var i = 0; i < rows.Length; i++)
            {
                var value = rows[i][j];
                if (double.IsInfinity(value))
                {
                    normalised[i][j] = value > 0 ? 1 : 0;
                }
                else
                {
                    normalised[i][j] = worst > best ? (value - best) / (worst - best) : 0;
                }
            }
        }

        return normalised;
    }
}
