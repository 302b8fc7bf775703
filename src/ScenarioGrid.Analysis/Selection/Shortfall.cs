using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The distance of a cell from passing. Its fields are compared in order, and smaller is closer.</summary>
/// <param name="Failure">Whether the cell fails at all, and whether it fails in the base case.</param>
/// <param name="Violation">The violation of the base case's limits, and the number of unbounded ones.</param>
/// <param name="Fragility">The number of stress cases that break the cell.</param>
/// <param name="StressViolation">The violation of the limits in the stress cases.</param>
/// <param name="EstimateViolation">The violation by the point estimates of the base case.</param>
internal readonly record struct Shortfall(
    (bool, bool) Failure, (double, int) Violation, int Fragility, double StressViolation, double EstimateViolation)
    : IComparable<Shortfall>
{
    /// <summary>Measures the distance of a cell.</summary>
    public static Shortfall From(EvaluatedCell cell)
    {
        var failsBaseCase = cell.AttackVerdict == Verdict.Fail || cell.Limits.Any(l => l.Verdict == Verdict.Fail);
        var unbounded = cell.Limits.Count(limit => !double.IsFinite(limit.BoundViolation));
        return new Shortfall(
            (cell.Verdict == Verdict.Fail, failsBaseCase),
            (SumViolations(cell.Limits), unbounded),
            CellRanking.GetFragility(cell),
            cell.StressCases.Sum(result => result.IsAccepted ? 0 : SumViolations(result.Limits)),
            cell.Limits.Sum(limit => limit.EstimateViolation));
    }

    public int CompareTo(Shortfall other) => (Failure, Violation, Fragility, StressViolation, EstimateViolation)
        .CompareTo((other.Failure, other.Violation, other.Fragility, other.StressViolation, other.EstimateViolation));

    /// <summary>One unbounded interval would make every sum infinite, and hide the differences in other limits.
    /// </summary>
    private static double SumViolations(IEnumerable<LimitVerdict> limits) =>
        limits.Sum(limit => double.IsFinite(limit.BoundViolation) ? limit.BoundViolation : limit.EstimateViolation);
}
