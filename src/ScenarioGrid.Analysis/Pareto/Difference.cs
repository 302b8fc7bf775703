using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>How far two cells are apart on a measure, and whether anybody would choose by it.</summary>
/// <remarks>Common random numbers tell cells apart that differ by a thousandth. So beside the noise, a difference must
/// pass 2 % of the value; of a share near 1, 2 % of what it lacks.</remarks>
/// <param name="From">The measure in one cell.</param>
/// <param name="To">In the other.</param>
/// <param name="Estimate">The first less the second.</param>
/// <param name="Highest">What no value of the measure can be above.</param>
public readonly record struct Difference(Estimate From, Estimate To, Estimate Estimate, double Highest)
{
    private const double Share = 0.02;

    /// <summary>Standard error of the difference, with half of what is too little to choose by.</summary>
    public double Error => Estimate.StandardError + Math.Max(Least(From.Value, Highest), Least(To.Value, Highest));

    /// <summary>True where the cells differ by more than noise, and enough to choose by it.</summary>
    public bool Matters => Math.Abs(Estimate.Value) > SharedNoise.ErrorsOfNoise * Error;

    /// <summary>An objective of a cell less that of another, which met the same shocks path by path.</summary>
    public static Difference Of(
        MeasuredCell cell, MeasuredCell other, IReadOnlyList<Objective> objectives, int o) =>
        Between(cell.Objectives[o], cell.Noise, other.Objectives[o], other.Noise, objectives, o);

    /// <summary>The same for what is compared when a cell is chosen: the means over all worlds, where both met the
    /// same; else one is compared in the expected world, which both did.</summary>
    public static Difference OfMeans(
        MeasuredCell cell, MeasuredCell other, IReadOnlyList<Objective> objectives, int o) =>
        cell.Worlds.Count != other.Worlds.Count ? Of(cell, other, objectives, o)
            : Between(cell.Means[o], cell.MeanNoise, other.Means[o], other.MeanNoise, objectives, o);

    /// <summary>The errors of single estimates, likewise: two sum up to at least that of their difference.</summary>
    public static double[] Errors(IReadOnlyList<Estimate> estimates, IReadOnlyList<Objective> objectives) =>
        [.. estimates.Select((e, o) => e.StandardError + Least(e.Value, objectives[o].Highest))];

    /// <summary>True where cells are far enough apart on an objective to choose by it.</summary>
    public static bool IsWide(double[] values, Objective objective)
    {
        ArgumentNullException.ThrowIfNull(objective);
        return values.Max() - values.Min()
            > SharedNoise.ErrorsOfNoise * values.Max(v => Least(v, objective.Highest));
    }

    /// <summary>Half of what is too little to choose by, as it counts like a standard error.</summary>
    public static double Least(double value, double highest) => double.IsFinite(value)
        ? Share / SharedNoise.ErrorsOfNoise * Math.Min(Math.Abs(value), Math.Abs(highest - value)) : 0;

    private static Difference Between(
        Estimate a, IReadOnlyList<float[]> noiseOfA, Estimate b, IReadOnlyList<float[]> noiseOfB,
        IReadOnlyList<Objective> objectives, int o) => new(a, b, SharedNoise.Difference(
            a, noiseOfA.ElementAtOrDefault(o), b, noiseOfB.ElementAtOrDefault(o)), objectives[o].Highest);
}
