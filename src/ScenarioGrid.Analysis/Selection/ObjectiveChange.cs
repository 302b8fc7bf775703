using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The direction in which an objective changes from one cell to another.</summary>
public enum Change
{
    /// <summary>An improvement that is large enough to matter (see <see cref="Difference.IsMaterial"/>).</summary>
    Better,

    /// <summary>A deterioration that is large enough to matter.</summary>
    Worse,

    /// <summary>The difference is within sampling error.</summary>
    NotSignificant,

    /// <summary>A material difference in a result that has no preferred direction.</summary>
    Different,

    /// <summary>A difference that is significant, but too small to affect a choice.</summary>
    Small,
}

/// <summary>The change of one objective from a reference cell to another cell.</summary>
/// <param name="Measure">The display label of the objective.</param>
/// <param name="From">The base case value in the reference cell.</param>
/// <param name="To">The corresponding value in the other cell.</param>
/// <param name="Difference">To - From, paired by path where the cells share random numbers.</param>
/// <param name="Change">The direction of the change.</param>
public sealed record ObjectiveChange(string Measure, double From, double To, Estimate Difference, Change Change)
{
    /// <summary>Compares every objective between two cells.</summary>
    public static ObjectiveChange[] Compare(
        EvaluatedCell from, EvaluatedCell to, IReadOnlyList<Objective> objectives) =>
        [.. objectives.Select((o, j) => Create(o, Pareto.Difference.Compute(to, from, objectives, j)))];

    private static ObjectiveChange Create(Objective objective, Difference difference)
    {
        var change = difference.IsSignificant ? Change.Small : Change.NotSignificant;
        if (difference.IsMaterial && objective.IsReportOnly)
        {
            change = Change.Different;
        }
        else if (difference.IsMaterial)
        {
            var isLower = difference.Estimate.Value < 0;
            change = isLower == (objective.Direction == Direction.Minimise) ? Change.Better : Change.Worse;
        }

        return new ObjectiveChange(
            objective.Label, difference.To.Value, difference.From.Value, difference.Estimate, change);
    }
}
