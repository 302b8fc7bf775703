namespace ScenarioGrid.Analysis.Pareto;

/// <summary>
/// The knee of a Pareto frontier: the point beyond which a small gain in one objective causes a large loss in another.
/// </summary>
/// <remarks>
/// <para>
/// Each of the k objectives is normalised to [0, 1], where 0 is best. The extremes of the frontier then lie in the
/// plane in which the normalised values sum to 1. For two objectives, this is the line through both ends. The knee is
/// the point furthest below that plane (Das, "On characterizing the knee of the Pareto curve", 1999):
/// </para>
/// <code>
/// distance = (1 - sum of the normalised values) / sqrt(k)
/// </code>
/// </remarks>
internal static class Knee
{
    /// <summary>
    /// Minimum distance of a knee from the plane. Below it, the frontier is treated as having no knee.
    /// </summary>
    public const double MinDistance = 0.01;

    /// <summary>
    /// Returns the signed distance of each point below the plane through the extremes. It is negative above the plane.
    /// </summary>
    /// <param name="points">The points of a frontier, one row each.</param>
    /// <param name="directions">Direction of each objective.</param>
    public static double[] Distances(IReadOnlyList<double[]> points, IReadOnlyList<Direction> directions) =>
        [.. Normalise(points, directions).Select(GetDistanceBelowPlane)];

    /// <summary>
    /// Returns the Euclidean distance of each normalised point to the ideal point, which has the best value of every
    /// objective.
    /// </summary>
    public static double[] IdealDistances(IReadOnlyList<double[]> points, IReadOnlyList<Direction> directions) =>
        [.. Normalise(points, directions).Select(Length)];

    /// <summary>
    /// Finds the point furthest below the plane or, if the frontier has no knee, the point nearest to the ideal.
    /// </summary>
    /// <returns>The index of the point (the lowest in a tie), and whether it is a knee.</returns>
    public static (int Point, bool IsBend) Find(IReadOnlyList<double[]> points, IReadOnlyList<Direction> directions)
    {
        var distances = Distances(points, directions);
        var isBend = distances.Any(d => d > MinDistance);
        var scores = isBend ? [.. distances.Select(d => -d)] : IdealDistances(points, directions);
        return (Array.IndexOf(scores, scores.Min()), isBend);
    }

    /// <summary>Computes the marginal rates of substitution between adjacent points of the frontier.</summary>
    /// <param name="points">The points of a frontier.</param>
    /// <param name="gain">The column by which the points are sorted, in ascending order.</param>
    /// <param name="cost">The column whose change is divided by the change in gain.</param>
    /// <returns>The rate for each pair of adjacent points. Pairs with equal gain are skipped.</returns>
    public static IReadOnlyList<MarginalRate> MarginalRates(IReadOnlyList<double[]> points, int gain, int cost)
    {
        var order = Enumerable.Range(0, points.Count).OrderBy(i => points[i][gain]).ThenBy(i => i).ToArray();
        var rates = new List<MarginalRate>();
        for (var i = 1; i < order.Length; i++)
        {
            var from = points[order[i - 1]];
            var to = points[order[i]];
            if (to[gain] > from[gain])
            {
                rates.Add(new MarginalRate(order[i - 1], order[i], (to[cost] - from[cost]) / (to[gain] - from[gain])));
            }
        }

        return rates;
    }

    private static double[][] Normalise(IReadOnlyList<double[]> points, IReadOnlyList<Direction> directions) =>
        ObjectiveMatrix.Normalise(ObjectiveMatrix.ToMinimisation(points, directions));

    private static double GetDistanceBelowPlane(double[] row)
    {
        var sum = 0.0;
        foreach (var value in row)
        {
            sum += value;
        }

        return (1 - sum) / Math.Sqrt(row.Length);
    }

    private static double Length(double[] row)
    {
        var sum = 0.0;
        foreach (var value in row)
        {
            sum += value * value;
        }

        return Math.Sqrt(sum);
    }
}

/// <summary>The change in cost per unit of gain between two adjacent points of a frontier.</summary>
internal readonly record struct MarginalRate(int From, int To, double Rate);
