using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The difference between two cells on a measure, with a test of whether it is material.</summary>
/// <remarks>
/// With common random numbers, even a difference of 0.1 % can be statistically significant. A material difference must
/// therefore exceed the sampling error plus an indifference margin. The margin is 2 % of the value, or 2 % of the
/// distance to the measure's upper bound if that is smaller (as for a share near 1).
/// </remarks>
/// <param name="From">The estimate in the first cell.</param>
/// <param name="To">The estimate in the second cell.</param>
/// <param name="Estimate">The first estimate minus the second.</param>
/// <param name="Highest">The upper bound of the measure.</param>
public readonly record struct Difference(Estimate From, Estimate To, Estimate Estimate, double Highest)
{
    private const double Share = 0.02;

    /// <summary>Standard error of the difference plus half of the indifference margin.</summary>
    public double Error => Estimate.StandardError + Math.Max(Least(From.Value, Highest), Least(To.Value, Highest));

    /// <summary>True if the difference exceeds two standard errors plus the indifference margin.</summary>
    public bool Matters => Math.Abs(Estimate.Value) > SharedNoise.ErrorsOfNoise * Error;

    /// <summary>Computes the paired difference of an objective between two cells in the base case.</summary>
    public static Difference Of(
        MeasuredCell cell, MeasuredCell other, IReadOnlyList<Objective> objectives, int o) =>
        Between(cell.Objectives[o], cell.Noise, other.Objectives[o], other.Noise, objectives, o);

    /// <summary>
    /// Computes the paired difference of an objective's mean over all cases. If the cells were evaluated in different
    /// numbers of stress cases, it uses the base case instead.
    /// </summary>
    public static Difference OfMeans(
        MeasuredCell cell, MeasuredCell other, IReadOnlyList<Objective> objectives, int o) =>
        cell.Worlds.Count != other.Worlds.Count ? Of(cell, other, objectives, o)
            : Between(cell.Means[o], cell.MeanNoise, other.Means[o], other.MeanNoise, objectives, o);

    /// <summary>
    /// Returns each estimate's standard error plus half of its indifference margin. The sum for two cells is an upper
    /// bound on the <see cref="Error"/> of their difference.
    /// </summary>
    public static double[] Errors(IReadOnlyList<Estimate> estimates, IReadOnlyList<Objective> objectives) =>
        [.. estimates.Select((e, o) => e.StandardError + Least(e.Value, objectives[o].Highest))];

    /// <summary>Returns true if the range of an objective's values exceeds the indifference margin.</summary>
    public static bool IsWide(double[] values, Objective objective)
    {
        ArgumentNullException.ThrowIfNull(objective);
        return values.Max() - values.Min()
            > SharedNoise.ErrorsOfNoise * values.Max(v => Least(v, objective.Highest));
    }

    /// <summary>Returns half of the indifference margin, so that it can be added to a standard error.</summary>
    public static double Least(double value, double highest) => double.IsFinite(value)
        ? Share / SharedNoise.ErrorsOfNoise * Math.Min(Math.Abs(value), Math.Abs(highest - value)) : 0;

    private static Difference Between(
        Estimate a, IReadOnlyList<float[]> residualsA, Estimate b, IReadOnlyList<float[]> residualsB,
        IReadOnlyList<Objective> objectives, int o) => new(a, b, SharedNoise.Difference(
            a, residualsA.ElementAtOrDefault(o), b, residualsB.ElementAtOrDefault(o)), objectives[o].Highest);
}
