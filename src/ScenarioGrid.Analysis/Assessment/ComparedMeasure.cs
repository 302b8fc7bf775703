using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>A statistic of a measure, compared between a baseline cell and another cell.</summary>
/// <param name="Measure">The name of the measure, such as <c>vaults.badDebt</c>.</param>
/// <param name="Statistic">The name of the statistic, such as <c>es99</c>.</param>
/// <param name="Label">The display label of the statistic and measure.</param>
/// <param name="Unit">The unit of the statistic.</param>
/// <param name="From">The estimate in the baseline cell.</param>
/// <param name="To">The estimate in the other cell.</param>
/// <param name="Difference">To - From, paired by path where the cells share random numbers.</param>
/// <param name="Change">
/// The direction of the change. It is null if the change is large enough to matter (see
/// <see cref="Pareto.Difference"/>), but no objective or limit defines which direction is better.
/// </param>
public sealed record ComparedMeasure(
    string Measure, string Statistic, string Label, UnitInfo Unit, Estimate From, Estimate To, Estimate Difference,
    Change? Change)
{
    /// <summary>Compares a statistic between two cells. Returns null if either cell does not have it.</summary>
    internal static ComparedMeasure? Compute(ComparedCell from, ComparedCell to, string measure, string statistic)
    {
        if (from.Find(measure, statistic) is not { } before || to.Find(measure, statistic) is not { } after)
        {
            return null;
        }

        // The paths of two cells can be paired only if their campaigns have the same seed.
        var difference = from.Columns.Seed == to.Columns.Seed
            ? BatchResiduals.Difference(
                after, to.FindResiduals(measure, statistic), before, from.FindResiduals(measure, statistic))
            : BatchResiduals.Difference(after, null, before, null);
        var isUnsupported = !Pareto.Difference.IsSupported(before, after) && difference.StandardError > 0;
        if (from.HasShortBaseCase || to.HasShortBaseCase || isUnsupported)
        {
            difference = Estimate.Unbounded(difference.Value, difference.Paths);
        }

        var columns = to.Columns;
        var test = new Difference(after, before, difference, columns.GetUpperBound(measure, statistic));
        var criterion = columns.Criteria.Concat(from.Columns.Criteria).FirstOrDefault(c => c.Is(measure, statistic));
        var label = criterion?.Label ?? $"{measure}.{statistic}";
        var change = Classify(test, IsLowerBetter(columns, measure, statistic));
        return new ComparedMeasure(
            measure, statistic, label, columns.GetUnit(measure, statistic), before, after, difference, change);
    }

    private static Change? Classify(Difference difference, bool? isLowerBetter)
    {
        if (!difference.IsMaterial)
        {
            return difference.IsSignificant ? Selection.Change.Small : Selection.Change.NotSignificant;
        }

        if (isLowerBetter is null)
        {
            return null;
        }

        var isLower = difference.Estimate.Value < 0;
        return isLower == isLowerBetter ? Selection.Change.Better : Selection.Change.Worse;
    }

    private static bool? IsLowerBetter(RunColumns columns, string measure, string statistic) =>
        columns.Objectives.Where(objective => objective.Is(measure, statistic))
            .Concat(columns.Limits.Where(limit => limit.Measure == measure))
            .FirstOrDefault(criterion => criterion.IsLowerBetter is not null)?.IsLowerBetter;
}
