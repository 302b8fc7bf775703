using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Bench.Search;

/// <summary>
/// The hypervolume indicator of a frontier's quality: the volume that its points dominate, up to a reference point.
/// </summary>
/// <remarks>
/// The computation is exact. With two objectives, the dominated area is a staircase. With three, the volume is a sum of
/// slices, each with such a staircase as its base. More objectives use the WFG algorithm of While, Bradstreet and
/// Barone, "A fast way of calculating exact hypervolumes" (IEEE TEC 16, 2012). A point that is not better than the
/// reference on every objective contributes nothing.
/// </remarks>
internal static class Hypervolume
{
    /// <summary>Largest number of objectives.</summary>
    public const int MaxObjectives = 6;

    /// <summary>
    /// Computes the volume that the points dominate. Its unit is the product of the objectives' units.
    /// </summary>
    /// <param name="points">One row per point.</param>
    /// <param name="reference">
    /// The point that bounds the volume. It must be finite and worse than every point of interest.
    /// </param>
    /// <param name="directions">Direction of each objective, 1 to 6 of them.</param>
    public static double Compute(
        IReadOnlyList<double[]> points, double[] reference, IReadOnlyList<Direction> directions)
    {
        var (rows, corner) = Prepare(points, reference, directions);
        return Volume(rows, corner);
    }

    /// <summary>
    /// Computes each point's exclusive contribution, which is the volume lost when the point is removed.
    /// </summary>
    /// <param name="points">One row per point.</param>
    /// <param name="reference">The point that bounds the volume.</param>
    /// <param name="directions">Direction of each objective.</param>
    /// <param name="ignoreDominated">
    /// True to remove dominated points first, so that they cannot compensate for a removed point.
    /// </param>
    public static double[] ComputeContributions(
        IReadOnlyList<double[]> points, double[] reference, IReadOnlyList<Direction> directions,
        bool ignoreDominated = false)
    {
        var (rows, corner) = Prepare(points, reference, directions);
        var counted = ignoreDominated
            ? Dominance.FindNonDominated(rows, keepDuplicates: true)
            : Enumerable.Repeat(true, rows.Length).ToArray();
        var present = Enumerable.Range(0, rows.Length).Where(i => counted[i]).ToArray();
        var all = Volume([.. present.Select(i => rows[i])], corner);
        var contributions = new double[rows.Length];
        foreach (var i in present)
        {
            contributions[i] = all - Volume([.. present.Where(k => k != i).Select(k => rows[k])], corner);
        }

        return contributions;
    }

    private static (double[][] Rows, double[] Corner) Prepare(
        IReadOnlyList<double[]> points, double[] reference, IReadOnlyList<Direction> directions)
    {
        if (directions.Count is < 1 or > MaxObjectives || !Array.TrueForAll(reference, double.IsFinite))
        {
            throw new ArgumentException(
                $"a hypervolume needs 1 to {MaxObjectives} objectives and a finite reference", nameof(reference));
        }

        return (ObjectiveMatrix.ToMinimisation(points, directions),
            ObjectiveMatrix.ToMinimisation(reference, directions, -1));
    }

    private static double Volume(double[][] rows, double[] corner)
    {
        var inside = Array.FindAll(rows, r => IsInside(r, corner));
        var kept = Dominance.FindNonDominated(inside, keepDuplicates: false);
        return ComputeNonDominatedVolume([.. inside.Where((_, i) => kept[i])], corner);
    }

    private static bool IsInside(double[] row, double[] corner)
    {
        for (var j = 0; j < row.Length; j++)
        {
            if (!(row[j] < corner[j]))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Computes the volume of mutually non-dominated rows that are all better than the reference point.
    /// </summary>
    private static double ComputeNonDominatedVolume(double[][] rows, double[] corner) =>
        (rows.Length, corner.Length) switch
        {
            (0, _) => 0,
            (1, _) => ComputeBoxVolume(rows[0], corner),
            (_, 1) => corner[0] - rows.Min(r => r[0]),
            (_, 2) => Compute2D(rows, corner),
            (_, 3) => Compute3D(rows, corner),
            _ => SumExclusiveVolumes(rows, corner),
        };

    private static double ComputeBoxVolume(double[] row, double[] corner)
    {
        var volume = 1.0;
        for (var j = 0; j < row.Length; j++)
        {
            volume *= corner[j] - row[j];
        }

        return volume;
    }

    private static double Compute2D(double[][] rows, double[] corner)
    {
        var area = 0.0;
        var height = corner[1];
        foreach (var i in ObjectiveMatrix.Order(rows))
        {
            var row = rows[i];
            if (row[1] < height)
            {
                area += (corner[0] - row[0]) * (height - row[1]);
                height = row[1];
            }
        }

        return area;
    }

    /// <summary>
    /// Sums slices along the third objective, from its best value to the reference point. The area of a slice is the
    /// area dominated by the rows visited so far.
    /// </summary>
    private static double Compute3D(double[][] rows, double[] corner)
    {
        var order = Enumerable.Range(0, rows.Length).ToArray();
        Array.Sort(order, (a, b) => rows[a][2] != rows[b][2]
            ? rows[a][2].CompareTo(rows[b][2])
            : ObjectiveMatrix.Compare(rows[a], rows[b]));
        var stairs = new List<(double X, double Y)>();
        var volume = 0.0;
        var area = 0.0;
        for (var i = 0; i < order.Length; i++)
        {
            var row = rows[order[i]];
            area += AddStep(stairs, row[0], row[1], corner);
            var next = i + 1 < order.Length ? rows[order[i + 1]][2] : corner[2];
            volume += area * (next - row[2]);
        }

        return volume;
    }

    /// <summary>
    /// Adds a step to the staircase, which is sorted by ascending x and descending y. Returns the added area.
    /// </summary>
    private static double AddStep(List<(double X, double Y)> stairs, double x, double y, double[] corner)
    {
        var at = 0;
        for (var end = stairs.Count; at < end;)
        {
            var middle = at + (end - at) / 2;
            (at, end) = stairs[middle].X <= x ? (middle + 1, end) : (at, middle);
        }

        if (at > 0 && stairs[at - 1].Y <= y)
        {
            return 0;
        }

        // Visit the steps to the right that the new step dominates, and add the newly covered strip for each.
        var from = at > 0 && stairs[at - 1].X == x ? at - 1 : at;
        var added = 0.0;
        var left = x;
        var height = at > 0 ? stairs[at - 1].Y : corner[1];
        var to = at;
        for (; to < stairs.Count && height > y; to++)
        {
            var step = stairs[to];
            added += (step.X - left) * (height - y);
            left = step.X;
            height = step.Y;
            if (step.Y < y)
            {
                break;
            }
        }

        if (height > y)
        {
            added += (corner[0] - left) * (height - y);
        }

        stairs.RemoveRange(from, to - from);
        stairs.Insert(from, (x, y));
        return added;
    }

    private static double SumExclusiveVolumes(double[][] rows, double[] corner)
    {
        // The WFG algorithm adds the box of each row, minus its overlap with the boxes of the earlier rows. Sorting by
        // the last objective keeps the number of distinct overlaps small.
        var order = ObjectiveMatrix.Order([.. rows.Select(r => Enumerable.Reverse(r).ToArray())]);
        var volume = 0.0;
        for (var i = order.Length - 1; i >= 0; i--)
        {
            var row = rows[order[i]];
            var overlaps = new double[i][];
            for (var k = 0; k < i; k++)
            {
                var other = rows[order[k]];
                overlaps[k] = new double[row.Length];
                for (var j = 0; j < row.Length; j++)
                {
                    overlaps[k][j] = Math.Max(row[j], other[j]);
                }
            }

            volume += ComputeBoxVolume(row, corner) - Volume(overlaps, corner);
        }

        return volume;
    }
}
