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
/// <param name="UpperBound">The upper bound of the measure.</param>
public readonly record struct Difference(Estimate From, Estimate To, Estimate Estimate, double UpperBound)
{
    private const double IndifferenceShare = 0.02;

    /// <summary>Standard error of the difference plus half of the indifference margin.</summary>
    public double Error =>
        Estimate.StandardError + Math.Max(GetHalfMargin(From.Value, UpperBound), GetHalfMargin(To.Value, UpperBound));

    /// <summary>True if the confidence interval of the difference excludes zero, however small it is.</summary>
    public bool IsSignificant => Estimate.Low > 0 || Estimate.High < 0;

    /// <summary>True if the paths support the comparison, and it <see cref="ExceedsError"/>.</summary>
    public bool IsMaterial => IsSupported(From, To) && ExceedsError;

    /// <summary>True if the difference exceeds two standard errors plus the indifference margin.</summary>
    public bool ExceedsError => Math.Abs(Estimate.Value) > BatchResiduals.CriticalValue * Error;

    /// <summary>Returns false if neither of two estimates has an interval, so that their errors mean little.</summary>
    /// <remarks>One interval is enough, because a configuration with few losses is better than one with many.</remarks>
    public static bool IsSupported(Estimate first, Estimate second) => first.HasInterval || second.HasInterval;

    /// <summary>Computes the paired difference of an objective between two cells in the base case.</summary>
    public static Difference Compute(
        EvaluatedCell cell, EvaluatedCell other, IReadOnlyList<Objective> objectives, int index)
    {
        var first = cell.Objectives[index];
        var second = other.Objectives[index];
        var difference = BatchResiduals.Difference(
            first, cell.Residuals.ElementAtOrDefault(index), second, other.Residuals.ElementAtOrDefault(index));
        return new Difference(first, second, difference, objectives[index].UpperBound);
    }

    /// <summary>
    /// Returns each estimate's standard error plus half of its indifference margin. The sum for two cells is an upper
    /// bound on the <see cref="Error"/> of their difference.
    /// </summary>
    public static double[] GetEffectiveErrors(IReadOnlyList<Estimate> estimates, IReadOnlyList<Objective> objectives) =>
        [.. estimates.Select((e, o) => e.StandardError + GetHalfMargin(e.Value, objectives[o].UpperBound))];

    /// <summary>Returns half of the indifference margin, so that it can be added to a standard error.</summary>
    /// <param name="value">The value of the estimate.</param>
    /// <param name="highest">The upper bound of the measure.</param>
    public static double GetHalfMargin(double value, double highest) => double.IsFinite(value)
        ? IndifferenceShare / BatchResiduals.CriticalValue * Math.Min(Math.Abs(value), Math.Abs(highest - value))
        : 0;
}
